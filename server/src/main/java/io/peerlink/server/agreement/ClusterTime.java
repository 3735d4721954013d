package io.peerlink.server.agreement;

/**
 * The time in which the cluster measures durations and reports timestamps. It equals real time, unless the routers' clocks were ahead
 * and have been set back. It then runs more slowly until real time has caught up, because it never goes back.
 *
 * <p>Convert a time from outside the cluster with {@link #fromReal}. Use {@link #realMillis} where another system compares the value with
 * its own clock.
 */
@FunctionalInterface
public interface ClusterTime {
    /** The speed while it is ahead. Durations take 25% longer, and a gap closes in five times its length. */
    double SLOW_RATE = 0.8;

    long millis();

    /** Returns how far it is ahead of real time. */
    default long aheadMs() {
        return 0;
    }

    default long realMillis() {
        return millis() - aheadMs();
    }

    /** Returns the cluster's time at a future real time. A past time stays as it is, and so does any time during an ordinary clock skew. */
    default long fromReal(long realMs) {
        long aheadMs = aheadMs();
        long nowMs = realMillis();
        return aheadMs <= AgreedClock.TOLERANCE_MS || realMs <= nowMs
                ? realMs
                : Math.max(realMs, nowMs + aheadMs + (long) ((realMs - nowMs) * SLOW_RATE));
    }
}
