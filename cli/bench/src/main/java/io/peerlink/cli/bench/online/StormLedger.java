package io.peerlink.cli.bench.online;

import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Records how the users of a storm return. They are the users with the lowest numbers. Times are {@link System#nanoTime} values. Not
 * thread-safe.
 */
final class StormLedger {
    /**
     * The effect of a storm. A user's time offline is the sum of its times without a session.
     *
     * @param attempts the connection attempts of the storm's users
     * @param othersDisconnected how many users outside the storm lost their session too
     */
    record Figures(int users, int attempts, long medianOfflineMs, long longestOfflineMs, int othersDisconnected) {
        double attemptsPerUser() {
            return (double) attempts / users;
        }
    }

    private final int users;
    private final long[] offlineNanos;
    private final long[] disconnectedNanos;
    private final BitSet offline = new BitSet();
    private final BitSet othersDisconnected = new BitSet();
    private int attempts;

    /** Begins the storm. All its users count as offline from now. */
    StormLedger(int users, long nowNanos) {
        this.users = users;
        this.offlineNanos = new long[users];
        this.disconnectedNanos = new long[users];
        IntStream.range(0, users).forEach(user -> disconnected(user, nowNanos));
    }

    void connecting(int user) {
        if (user < users) {
            attempts++;
        }
    }

    void attached(int user, long nowNanos) {
        if (user < users) {
            offlineNanos[user] = offlineNanos(user, nowNanos);
            offline.clear(user);
        }
    }

    void disconnected(int user, long nowNanos) {
        if (user >= users) {
            othersDisconnected.set(user);
        } else if (!offline.get(user)) {
            offline.set(user);
            disconnectedNanos[user] = nowNanos;
        }
    }

    /** A user that has not returned counts as offline until now. */
    Figures figures(long nowNanos) {
        long[] sortedMs = IntStream.range(0, users)
                .mapToLong(user -> TimeUnit.NANOSECONDS.toMillis(offlineNanos(user, nowNanos)))
                .sorted()
                .toArray();
        return new Figures(users, attempts, sortedMs[users / 2], sortedMs[users - 1], othersDisconnected.cardinality());
    }

    private long offlineNanos(int user, long nowNanos) {
        return offlineNanos[user] + (offline.get(user) ? nowNanos - disconnectedNanos[user] : 0);
    }
}
