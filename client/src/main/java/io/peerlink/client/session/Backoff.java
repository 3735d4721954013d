package io.peerlink.client.session;

/**
 * Computes the delay between the rounds of a leader search: an eighth of the elapsed search time, from 10 to 500 ms, with 20% jitter. A new
 * leader is thus found late by at most about a seventh of the outage, and clients add little load to a long outage.
 */
final class Backoff {
    private static final long MIN_NANOS = 10_000_000;
    private static final long MAX_NANOS = 500_000_000;

    private Backoff() {}

    /** @param chance a random number from 0 to 1 */
    static long delayNanos(long searchedNanos, double chance) {
        long delay = Math.clamp(searchedNanos / 8, MIN_NANOS, MAX_NANOS);
        return (long) (delay * (0.8 + 0.4 * chance));
    }
}
