package io.peerlink.client;

import io.peerlink.client.inbox.FileCursorStore;
import java.nio.file.Path;

/**
 * Persists the position of the last handled inbox entry. If the application crashes before an acknowledgement reaches
 * the router, the stored position keeps the handler from receiving the message again. Register a store with
 * {@link ClientBuilder#cursorStore}.
 *
 * <p>The client makes one call at a time: on the callback executor or, with {@link AckMode#MANUAL}, on the thread that
 * acknowledges.
 */
public interface CursorStore {
    /**
     * Returns the highest handled inbox sequence of the peer in the cluster, or 0 if none is stored.
     *
     * @param clusterId identifies the cluster's history; it changes when the cluster is restored from a backup or
     *     recreated
     * @param peer the peer's name
     */
    long load(String clusterId, String peer);

    /**
     * Records that all entries up to {@code inboxSequence} are handled. Called after every message, so it should be
     * fast.
     */
    void save(String clusterId, String peer, long inboxSequence);

    /**
     * Identifies an inbox entry. The timestamp distinguishes two entries with the same sequence, which can occur after
     * the cluster is rolled back to an earlier copy of its data.
     *
     * @param inboxSequence the entry's inbox sequence
     * @param atMs the entry's timestamp in milliseconds since the Unix epoch; 0 if unknown
     */
    record Position(long inboxSequence, long atMs) {}

    /**
     * Returns the last handled entry. The client calls this method and {@link #savePosition}; override both to store
     * the timestamp too. The default implementation calls {@link #load} and has no timestamp, so the client detects a
     * rollback only while the inbox is shorter than the stored sequence.
     */
    default Position loadPosition(String clusterId, String peer) {
        return new Position(load(clusterId, peer), 0);
    }

    /** Records that all entries up to {@code position} are handled. The default implementation calls {@link #save}. */
    default void savePosition(String clusterId, String peer, Position position) {
        save(clusterId, peer, position.inboxSequence());
    }

    /**
     * Returns a store that keeps one position in a file. The position survives a process crash. After a power failure
     * it may be slightly out of date, which at worst causes a redelivery. Use one file per peer: the store starts from
     * 0 if the file belongs to another peer or cluster.
     */
    static CursorStore file(Path file) {
        return new FileCursorStore(file);
    }
}
