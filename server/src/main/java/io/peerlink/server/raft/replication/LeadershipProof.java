package io.peerlink.server.raft.replication;

import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.NetworkDelayEstimator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that this router is still the leader. Leadership is proven once a majority accepts a request that was sent after the check began
 * (Ongaro, Consensus: Bridging Theory and Practice, section 6.4). Ratis 3.3.0 has such a check, but reuses its result until the commit
 * index advances, so a deposed leader kept serving stale reads.
 *
 * <p>Checks that arrive during a round share the next round. If the majority is distant, rounds overlap ({@link NetworkDelay}). Thread-safe.
 */
// Ratis workaround: stale-read
public final class LeadershipProof {
    /** Longer than an election, so a leader without a majority has stepped down by then. */
    static final long LIMIT_MS = 5_000;

    private final Predicate<Set<String>> isMajority;
    private final LongSupplier nanoTime;
    private final Map<String, Follower> followers = new HashMap<>();
    /** The rounds in flight, oldest first. */
    private final ArrayDeque<Round> begun = new ArrayDeque<>();

    private final NetworkDelayEstimator delay = new NetworkDelayEstimator();

    private @Nullable Round next;

    /** The appender of one follower. Its request ids increase monotonically. */
    interface Follower {
        /** Triggers a heartbeat without blocking. Returns the id of the first request that is built after this call. */
        long ask();
    }

    /** One round of heartbeats, shared by concurrent checks. Guarded by the enclosing instance. */
    private static final class Round {
        private final CompletableFuture<Void> proven = new CompletableFuture<>();
        private long sinceNanos;
        private final Map<Follower, Long> firstRequestIds = new HashMap<>();
        private final Set<String> accepted = new HashSet<>();
    }

    /**
     * @param isMajority tests whether a set of followers and this router form a majority
     * @param nanoTime like {@link System#nanoTime}
     */
    public LeadershipProof(Predicate<Set<String>> isMajority, LongSupplier nanoTime) {
        this.isMajority = isMajority;
        this.nanoTime = nanoTime;
    }

    /** Adds a follower, and replaces any previous one with the same id. */
    synchronized void add(String id, Follower follower) {
        followers.put(id, follower);
        begun.forEach(round -> round.firstRequestIds.put(follower, follower.ask()));
    }

    /** Completes once this router is proven to have been the leader after the call. Fails after {@value #LIMIT_MS} ms. */
    public CompletableFuture<Void> ask() {
        return round().proven.copy().orTimeout(LIMIT_MS, TimeUnit.MILLISECONDS).exceptionally(timeout -> {
            throw new LogUnavailableException("a majority of routers is not reachable");
        });
    }

    private synchronized Round round() {
        Round joined = next == null ? new Round() : next;
        // Abandon a round after the timeout, when all its callers have failed. It may never finish if a follower was
        // removed.
        long now = nanoTime.getAsLong();
        begun.removeIf(round -> now - round.sinceNanos >= TimeUnit.MILLISECONDS.toNanos(LIMIT_MS));
        if (begun.size() > delay.estimate().window()) {
            next = joined;
        } else {
            next = null;
            begin(joined);
        }
        return joined;
    }

    private void begin(Round round) {
        if (isMajority.test(round.accepted)) {
            // A single-router cluster is its own majority.
            round.proven.complete(null);
            return;
        }
        round.sinceNanos = nanoTime.getAsLong();
        begun.add(round);
        followers.values().forEach(follower -> round.firstRequestIds.put(follower, follower.ask()));
    }

    /** Records that the follower accepted the request with this id from its current leader. */
    void accepted(String id, Follower follower, long number) {
        List<Round> proven = new ArrayList<>();
        synchronized (this) {
            if (begun.isEmpty() || !isCurrent(id, follower)) {
                return;
            }
            for (Round round : begun) {
                Long first = round.firstRequestIds.get(follower);
                if (first != null && number >= first) {
                    round.accepted.add(id);
                    if (isMajority.test(round.accepted)) {
                        delay.add(round.sinceNanos, nanoTime.getAsLong());
                        proven.add(round);
                    }
                }
            }
            if (begun.removeAll(proven) && next != null) {
                begin(next);
                next = null;
            }
        }
        proven.forEach(round -> round.proven.complete(null));
    }

    @SuppressWarnings("ReferenceEquality") // a replacement with the same id restarts its request ids
    private boolean isCurrent(String id, Follower follower) {
        return followers.get(id) == follower;
    }
}
