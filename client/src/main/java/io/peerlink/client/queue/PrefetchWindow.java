package io.peerlink.client.queue;

import java.util.concurrent.TimeUnit;

/** How many jobs a worker prefetches at present: no more than it starts in about a second. The worker's lock guards it. */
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

    /** Records the end of a job. A quick one that leaves the worker without work doubles the window. */
    void finished(long tookNanos, boolean noneWaits) {
        finishedInPeriod++;
        if (noneWaits && tookNanos < PERIOD_NANOS / 2) {
            size = Math.min(max, 2 * size + 1);
        }
    }

    void beginPeriod() {
        finishedInPeriod = 0;
    }

    /** Called at the end of a period through which one job has waited. */
    void shrink() {
        size = Math.min(size, finishedInPeriod);
    }
}
