package io.peerlink.client.queue;

import java.util.concurrent.TimeUnit;

/** Adapts a worker's prefetch to the number of jobs that it starts in about a second. Guarded by the worker's lock. */
final class PrefetchWindow {
    static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final int max;
    private int size;
    private int finishedInPeriod;

    PrefetchWindow(int max) {
        this.max = max;
        this.size = max;
    }

    int size() {
        return size;
    }

    /** Records the end of a job. A short job that leaves the worker idle doubles the window. */
    void finished(long tookNanos, boolean noneWaits) {
        finishedInPeriod++;
        if (noneWaits && tookNanos < PERIOD_NANOS / 2) {
            size = Math.min(max, 2 * size + 1);
        }
    }

    void beginPeriod() {
        finishedInPeriod = 0;
    }

    /** Shrinks the window to the last period's throughput. Called when a job has waited for that whole period. */
    void shrink() {
        size = Math.min(size, finishedInPeriod);
    }
}
