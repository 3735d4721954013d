package io.peerlink.server.raft.replication;

import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The log entries that this leader's followers still need. Thread-safe. */
public final class FollowerPositions {
    /** By follower id. A new appender replaces its predecessor. */
    private final Map<String, Supplier<OptionalLong>> followers = new ConcurrentHashMap<>();

    /**
     * @param position the index after which replication continues; empty if the leader need not retain entries for this follower
     */
    public void add(String follower, Supplier<OptionalLong> position) {
        followers.put(follower, position);
    }

    /** Removes the position of an appender that has stopped. */
    void remove(String follower, Supplier<OptionalLong> position) {
        followers.remove(follower, position);
    }

    /**
     * Returns the lowest position from which a follower can continue with the log, or {@link Long#MAX_VALUE}. A follower further behind
     * needs a checkpoint in any case.
     */
    public long lowest(long firstLogIndex) {
        return followers.values().stream()
                .flatMapToLong(position -> position.get().stream())
                .filter(position -> position >= firstLogIndex - 1)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
