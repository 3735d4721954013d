package io.peerlink.server.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.junit.jupiter.api.Test;

final class DurableAckFilterTest {
    private static final long SYNCED = 10;

    private final DurableAckFilter syncedOnly = new DurableAckFilter(() -> SYNCED);

    private static AppendEntriesReplyProto confirming(long index) {
        return AppendEntriesReplyProto.newBuilder()
                .setTerm(3)
                .setMatchIndex(index)
                .build();
    }

    @Test
    void acknowledgesFlushedEntries() {
        assertThat(syncedOnly.onReply(confirming(SYNCED))).isEqualTo(confirming(SYNCED));
    }

    @Test
    void capsAcknowledgementAtFlushIndex() {
        assertThat(syncedOnly.onReply(confirming(SYNCED + 2))).isEqualTo(confirming(SYNCED));
    }

    @Test
    void passesOtherRepliesUnchanged() {
        AppendEntriesReplyProto heartbeat = confirming(-1);
        RequestVoteReplyProto vote =
                RequestVoteReplyProto.newBuilder().setTerm(4).build();
        assertThat(syncedOnly.onReply(heartbeat)).isSameAs(heartbeat);
        assertThat(syncedOnly.onReply(vote)).isSameAs(vote);
    }
}
