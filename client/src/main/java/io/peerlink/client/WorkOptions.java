package io.peerlink.client;

/**
 * Options for {@link WorkQueue#work(WorkOptions, JobHandler)}.
 *
 * @param concurrency how many handler calls run at once: 1 to 1,000
 * @param prefetch how many further jobs the worker holds: 0 to 10,000. Prefetch batches leases and results, which multiplies
 *     the rate of short jobs, but idle workers cannot take the jobs that this one holds. The worker stops leasing while 8 MiB
 *     of bodies wait for the handler.
 */
public record WorkOptions(int concurrency, int prefetch) {
    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public WorkOptions {
        if (concurrency < 1 || concurrency > 1_000) {
            throw new IllegalArgumentException("the concurrency must be 1 to 1,000: " + concurrency);
        }
        if (prefetch < 0 || prefetch > 10_000) {
            throw new IllegalArgumentException("the prefetch must be 0 to 10,000: " + prefetch);
        }
    }

    /** Returns one job at a time without prefetch, which shares work fairly. */
    public static WorkOptions defaults() {
        return new WorkOptions(1, 0);
    }

    /** Returns a copy with another concurrency. */
    public WorkOptions withConcurrency(int calls) {
        return new WorkOptions(calls, prefetch);
    }

    /** Returns a copy with another prefetch. */
    public WorkOptions withPrefetch(int jobs) {
        return new WorkOptions(concurrency, jobs);
    }
}
