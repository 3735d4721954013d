package io.peerlink.cli.bench.support;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/** Calls at a fixed rate, on a thread of its own, and tells each call when it was due: what comes late is made up for at once. */
public final class Pacer implements AutoCloseable {
    /** Later than this is not a moment's delay: calls take longer than there is time for. */
    private static final long LATE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Thread thread;
    /** Own thread until it has ended. */
    private long missed;

    /** Begins at once; {@code rate} is in calls a second, {@code call} is given a {@link System#nanoTime}. */
    public Pacer(int rate, LongConsumer call) {
        long step = TimeUnit.SECONDS.toNanos(1) / rate;
        thread = new Thread(() -> pace(step, call), "pacer");
        thread.setDaemon(true);
        thread.start();
    }

    private void pace(long step, LongConsumer call) {
        long due = System.nanoTime();
        for (; !Thread.currentThread().isInterrupted(); due += step) {
            for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime()) {
                LockSupport.parkNanos(early);
                if (Thread.currentThread().isInterrupted()) {
                    return;
                }
            }
            call.accept(due);
        }
        long late = System.nanoTime() - due;
        missed = late > LATE_NANOS_MAX ? late / step : 0;
    }

    /** No call begins after this. Returns how many were due by now and did not begin, if it is more than a second behind. */
    public long stop() throws InterruptedException {
        thread.interrupt();
        thread.join();
        return missed;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
