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

    /** @param syncedIndex supplies the index of the last entry on disk; called on any thread */
    public DurableAckFilter(LongSupplier syncedIndex) {
        this.syncedIndex = syncedIndex;
    }

    /** Returns the reply to send, with its match index capped at the flushed index. */
    public Object onReply(Object message) {
        return message instanceof AppendEntriesReplyProto reply ? synced(reply) : message;
    }

    private AppendEntriesReplyProto synced(AppendEntriesReplyProto reply) {
        // Heartbeat replies have a match index of -1 and need no lookup.
        if (reply.getMatchIndex() < 0) {
            return reply;
        }
        long synced = syncedIndex.getAsLong();
        return reply.getMatchIndex() <= synced
                ? reply
                : reply.toBuilder().setMatchIndex(synced).build();
    }
}
