package io.peerlink.client;

import java.time.Duration;
import java.util.Optional;

/**
 * Options for {@link WorkQueue#work(WorkOptions, JobHandler)}.
 *
 * @param concurrency how many handler calls run at once: 1 to 1,000
 * @param prefetch how many further jobs the worker holds: 0 to 10,000. Prefetch batches leases and results, which multiplies
 *     the rate of short jobs, but idle workers cannot take the jobs that this one holds. The worker stops leasing while 8 MiB
 *     of bodies wait for the handler. It returns the jobs that it cannot start within a second or two.
 * @param timeLimit how long one handler call may take: up to 365 days. After that, the worker {@linkplain Job#aborted aborts} the
 *     job, interrupts the handler and fails the attempt. The call counts towards the concurrency, and holds its job's
 *     order key in this worker, until it ends.
 * @param instance tells replicas of one peer apart in a job's attempts: up to 64 characters without control characters; empty for none
 */
public record WorkOptions(int concurrency, int prefetch, Optional<Duration> timeLimit, String instance) {
    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public WorkOptions {
        if (concurrency < 1 || concurrency > 1_000) {
            throw new IllegalArgumentException("the concurrency must be 1 to 1,000: " + concurrency);
        }
        if (instance.codePointCount(0, instance.length()) > 64
                || instance.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "the instance label must have at most 64 characters, without control characters");
        }
        if (prefetch < 0 || prefetch > 10_000) {
            throw new IllegalArgumentException("the prefetch must be 0 to 10,000: " + prefetch);
        }
        if (timeLimit
                .filter(limit -> limit.isNegative() || limit.isZero() || limit.compareTo(Duration.ofDays(365)) > 0)
                .isPresent()) {
            throw new IllegalArgumentException(
                    "the time limit must be positive and at most 365 days: " + timeLimit.orElseThrow());
        }
    }

    /** Creates options without an instance label. */
    public WorkOptions(int concurrency, int prefetch, Optional<Duration> timeLimit) {
        this(concurrency, prefetch, timeLimit, "");
    }

    /** Creates options without a time limit. */
    public WorkOptions(int concurrency, int prefetch) {
        this(concurrency, prefetch, Optional.empty());
    }

    /** Returns one job at a time without prefetch, which shares work fairly. */
    public static WorkOptions defaults() {
        return new WorkOptions(1, 0);
    }

    /** Returns a copy with another concurrency. */
    public WorkOptions withConcurrency(int calls) {
        return new WorkOptions(calls, prefetch, timeLimit, instance);
    }

    /** Returns a copy with another prefetch. */
    public WorkOptions withPrefetch(int jobs) {
        return new WorkOptions(concurrency, jobs, timeLimit, instance);
    }

    /** Returns a copy with a time limit for each job. */
    public WorkOptions withTimeLimit(Duration limit) {
        return new WorkOptions(concurrency, prefetch, Optional.of(limit), instance);
    }

    /** Returns a copy with an instance label, such as the host name. */
    public WorkOptions withInstance(String label) {
        return new WorkOptions(concurrency, prefetch, timeLimit, label);
    }
}
