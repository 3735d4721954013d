package io.peerlink.cli.bench.online;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Records where each user is attached, and whom the fault displaced. Times are {@link System#nanoTime} values. Not thread-safe. */
final class SessionLedger {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The users of one router.
     *
     * @param before attached when the fault began
     * @param displaced how many of those lost their session
     * @param after attached now
     */
    record Share(int before, int displaced, int after) {}

    /**
     * The effect of the fault on all users.
     *
     * @param users how many were without a session at some time after the fault began
     * @param longestOfflineMs the longest time from noticing the loss of a session to the next attach
     * @param peakAttaches the most attaches within one second
     */
    record Displacement(int users, long longestOfflineMs, int peakAttaches) {}

    private final int users;
    private final Map<Integer, String> addresses = new HashMap<>();
    private final long[] disconnectedNanos;
    private final BitSet displaced = new BitSet();
    private final Queue<Long> recentAttaches = new ArrayDeque<>();
    private @Nullable Map<Integer, String> addressesBeforeFault;
    private int disconnections;
    private long longestOfflineNanos;
    private int peakAttaches;

    SessionLedger(int users) {
        this.users = users;
        this.disconnectedNanos = new long[users];
    }

    void beginFault() {
        addressesBeforeFault = new HashMap<>(addresses);
        displaced.set(0, users);
        addresses.keySet().forEach(displaced::clear);
    }

    void attached(int user, String address, long nowNanos) {
        addresses.put(user, address);
        if (addressesBeforeFault != null) {
            longestOfflineNanos = Math.max(longestOfflineNanos, nowNanos - disconnectedNanos[user]);
            recentAttaches.add(nowNanos);
            while (nowNanos - recentAttaches.element() >= SECOND_NANOS) {
                recentAttaches.remove();
            }
            peakAttaches = Math.max(peakAttaches, recentAttaches.size());
        }
    }

    void disconnected(int user, long nowNanos) {
        addresses.remove(user);
        disconnectedNanos[user] = nowNanos;
        disconnections++;
        if (addressesBeforeFault != null) {
            displaced.set(user);
        }
    }

    int disconnections() {
        return disconnections;
    }

    boolean isDisplaced(int user) {
        return displaced.get(user);
    }

    /** Returns the users that have no session at one of these addresses. */
    IntStream absentFrom(List<String> serving) {
        return IntStream.range(0, users).filter(user -> !serving.contains(addresses.getOrDefault(user, "")));
    }

    Share shareOf(String address) {
        Map<Integer, String> before = addressesBeforeFault == null ? addresses : addressesBeforeFault;
        int left = (int) displaced.stream()
                .filter(user -> address.equals(before.get(user)))
                .count();
        return new Share(
                Collections.frequency(before.values(), address),
                left,
                Collections.frequency(addresses.values(), address));
    }

    Displacement displacement() {
        return new Displacement(
                displaced.cardinality(), TimeUnit.NANOSECONDS.toMillis(longestOfflineNanos), peakAttaches);
    }
}
