package io.peerlink.server.raft.replication;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * A wake-up signal that is remembered if no thread is waiting yet.
 *
 * <p>Ratis drops a signal that arrives between an appender's check of the log and its wait, which delays the entry
 * until the next one or a heartbeat. One thread waits; any thread may signal.
 */
// Ratis workaround: lost-wake-up
final class StickySignal extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    StickySignal() {
        super("appender");
    }

    @Override
    public void await() throws InterruptedException {
        signals.acquire();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return signals.tryAcquire(time, unit);
    }

    @Override
    public void signal() {
        // A pending signal also covers this one.
        if (signals.availablePermits() == 0) {
            signals.release();
        }
    }
}
