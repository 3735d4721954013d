package io.peerlink.cli.bench.support;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/** Runs a callback at a fixed rate on its own thread, and passes it the scheduled time. Late calls run immediately to catch up. */
public final class Pacer implements AutoCloseable {
    /** A larger delay means that the callback cannot sustain the rate. */
    private static final long LATE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Thread thread;
    /** Written by the pacer's thread, and read after it has ended. */
    private long missed;

    /** Starts immediately. {@code rate} is in calls per second, and {@code call} receives a {@link System#nanoTime} value. */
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

    /** Stops the calls. Returns the number of missed calls if the pacer is more than a second behind, and otherwise 0. */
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
