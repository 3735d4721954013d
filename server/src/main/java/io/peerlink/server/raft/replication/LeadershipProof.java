package io.peerlink.server.raft.replication;

import io.peerlink.server.raft.LogUnavailableException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Whether this router still leads: it does if a majority accepts something that it sent after the question (Ongaro, Consensus: Bridging
 * Theory and Practice, section 6.4). Ratis 3.3.0 has this too, but takes an answer for good until more is committed: a leader that others had
 * replaced went on answering queries from its old state.
 *
 * <p>Thread-safe. Whoever asks while others wait for answers shares the next round with all who do, so there are two at most.
 */
// Ratis workaround: stale-read
public final class LeadershipProof {
    /** Longer than an election: by then a leader without a majority has stepped down. */
    static final long LIMIT_MS = 5_000;

    private final Predicate<Set<String>> isMajority;
    private final LongSupplier nanoTime;
    private final Map<String, Follower> followers = new HashMap<>();
    private @Nullable Round current;
    private @Nullable Round next;

    /** One follower, for as long as requests to it are numbered in one row. */
    interface Follower {
        /** Has it sent something at once; the number of the first request that is built from now on. Waits for nothing. */
        long ask();
    }

    /** What was asked together. Guarded by the proof. */
    private static final class Round {
        private final CompletableFuture<Void> proven = new CompletableFuture<>();
        private long sinceNanos;
        private final Map<Follower, Long> asked = new HashMap<>();
        private final Set<String> accepted = new HashSet<>();
    }

    /**
     * @param isMajority whether these followers are one, together with this router
     * @param nanoTime as {@link System#nanoTime}
     */
    public LeadershipProof(Predicate<Set<String>> isMajority, LongSupplier nanoTime) {
        this.isMajority = isMajority;
        this.nanoTime = nanoTime;
    }

    /** Takes a follower in, in place of the one that had its id. */
    synchronized void add(String id, Follower follower) {
        followers.put(id, follower);
        Round round = current;
        if (round != null) {
            round.asked.put(follower, follower.ask());
        }
    }

    /** Completes once this router is known to have led after the call; fails after {@value #LIMIT_MS} ms. */
    public CompletableFuture<Void> ask() {
        return round().proven.copy().orTimeout(LIMIT_MS, TimeUnit.MILLISECONDS).exceptionally(timeout -> {
            throw new LogUnavailableException("a majority of routers is not reachable");
        });
    }

    private synchronized Round round() {
        Round joined = next == null ? new Round() : next;
        Round underWay = current;
        // After that nobody waits for it any more. It may never end: a follower that was asked may have been removed.
        if (underWay != null && nanoTime.getAsLong() - underWay.sinceNanos < TimeUnit.MILLISECONDS.toNanos(LIMIT_MS)) {
            next = joined;
        } else {
            next = null;
            begin(joined);
        }
        return joined;
    }

    private void begin(Round round) {
        if (isMajority.test(round.accepted)) {
            // Of one router.
            round.proven.complete(null);
            return;
        }
        round.sinceNanos = nanoTime.getAsLong();
        current = round;
        followers.values().forEach(follower -> round.asked.put(follower, follower.ask()));
    }

    /** The follower accepted the request with this number as one of its leader. */
    void accepted(String id, Follower follower, long number) {
        Round proven;
        synchronized (this) {
            Round round = current;
            Long first = round == null ? null : round.asked.get(follower);
            if (round == null || first == null || number < first || !isCurrent(id, follower)) {
                return;
            }
            round.accepted.add(id);
            if (!isMajority.test(round.accepted)) {
                return;
            }
            proven = round;
            current = null;
            if (next != null) {
                begin(next);
                next = null;
            }
        }
        proven.proven.complete(null);
    }

    @SuppressWarnings("ReferenceEquality") // another one with its id numbers requests anew
    private boolean isCurrent(String id, Follower follower) {
        return followers.get(id) == follower;
    }
}
