package io.peerlink.server.raft.replication;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes an appender, also one that is only about to wait. Ratis 3.3.0 drops a signal that comes between the appender's look at the
 * log and its wait: that entry then lies there until the next one, or a heartbeat. One thread waits, any signals.
 */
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
        // One that is not taken yet stands for this one, too.
        if (signals.availablePermits() == 0) {
            signals.release();
        }
    }
}
