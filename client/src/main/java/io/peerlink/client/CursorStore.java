package io.peerlink.client;

import io.peerlink.client.inbox.FileCursorStore;
import java.nio.file.Path;

/**
 * Remembers across restarts how far the inbox was handled, so that a message whose confirmation was lost in a crash is
 * not shown again. Called one at a time, on the callback executor or, with {@link AckMode#MANUAL}, by the thread that confirms.
 */
public interface CursorStore {
    /**
     * The highest handled inbox sequence of this peer in this cluster; 0 if unknown.
     *
     * @param clusterId another one than before once the cluster was restored from a backup or set up anew
     */
    long load(String clusterId, String peer);

    /** Everything up to {@code inboxSequence} was handled. Called after every handled message, so keep it quick. */
    void save(String clusterId, String peer, long inboxSequence);

    /**
     * An inbox entry. The time tells it from another entry with the same sequence, which exists after the routers returned to an earlier
     * copy of their data.
     *
     * @param atMs the entry's time in ms since 1970; 0 if unknown
     */
    record Position(long inboxSequence, long atMs) {}

    /**
     * The last handled entry; the client calls this method and {@link #savePosition}. Override both to store the time, too. By default the
     * time is unknown, and the client notices a rollback only while the inbox is shorter than the stored sequence.
     */
    default Position loadPosition(String clusterId, String peer) {
        return new Position(load(clusterId, peer), 0);
    }

    /** Everything up to this entry was handled. By default it calls {@link #save}. */
    default void savePosition(String clusterId, String peer, Position position) {
        save(clusterId, peer, position.inboxSequence());
    }

    /**
     * Keeps one position in a file. It survives a crash of the process; after a power cut it may be a little old, which
     * means at worst a repeat. One file serves one peer; for another cluster or peer it starts again.
     */
    static CursorStore file(Path file) {
        return new FileCursorStore(file);
    }
}
