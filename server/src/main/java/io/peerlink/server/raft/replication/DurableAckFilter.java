package io.peerlink.server.raft.replication;

import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;

/**
 * Caps a follower's acknowledgement at the index that it has flushed.
 *
 * <p>Ratis waits for the disk before it acknowledges new entries. It acknowledges at once, however, entries that arrive
 * again on a new stream while the first copy is still being written (unless requests are composed, which {@code
 * RaftSettings} disables). The reply to the next entry covers what this filter held back.
 */
// Ratis workaround: early-ack
public final class DurableAckFilter {
    private final LongSupplier syncedIndex;

    /**
     * @param syncedIndex of the last entry that the disk has; any thread
     */
    public DurableAckFilter(LongSupplier syncedIndex) {
        this.syncedIndex = syncedIndex;
    }

    /** An answer to another router, with what it may confirm. */
    public Object onReply(Object message) {
        return message instanceof AppendEntriesReplyProto reply ? synced(reply) : message;
    }

    private AppendEntriesReplyProto synced(AppendEntriesReplyProto reply) {
        // Heartbeats confirm nothing: -1. Looked up only where something is confirmed.
        if (reply.getMatchIndex() < 0) {
            return reply;
        }
        long synced = syncedIndex.getAsLong();
        return reply.getMatchIndex() <= synced
                ? reply
                : reply.toBuilder().setMatchIndex(synced).build();
    }
}
