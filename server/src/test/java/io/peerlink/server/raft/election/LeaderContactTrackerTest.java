package io.peerlink.server.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.junit.jupiter.api.Test;

final class LeaderContactTrackerTest {
    private final LeaderContactTracker tracker = new LeaderContactTracker();

    private boolean counts(Object answer) {
        long before = tracker.lastContactNanos();
        long begun = System.nanoTime();
        assertThat(tracker.onReply(answer)).isSameAs(answer);
        return tracker.lastContactNanos() != before && tracker.lastContactNanos() - begun >= 0;
    }

    private static AppendEntriesReplyProto append(AppendResult result) {
        return AppendEntriesReplyProto.newBuilder().setResult(result).build();
    }

    @Test
    void appendAndSnapshotRepliesCountAsContact() {
        assertThat(counts(append(AppendResult.SUCCESS))).isTrue();
        assertThat(counts(append(AppendResult.INCONSISTENCY))).isTrue();
        assertThat(counts(InstallSnapshotReplyProto.getDefaultInstance())).isTrue();
    }

    @Test
    void repliesToCandidateOrFormerLeaderDoNotCount() {
        assertThat(counts(RequestVoteReplyProto.getDefaultInstance())).isFalse();
        assertThat(counts(append(AppendResult.NOT_LEADER))).isFalse();
    }
}
