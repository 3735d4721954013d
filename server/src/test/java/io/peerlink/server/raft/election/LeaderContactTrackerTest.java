package io.peerlink.server.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.junit.jupiter.api.Test;

final class LeaderContactTrackerTest {
    private final LeaderContactTracker voice = new LeaderContactTracker();

    private boolean counts(Object answer) {
        long before = voice.lastContactNanos();
        long begun = System.nanoTime();
        assertThat(voice.onReply(answer)).isSameAs(answer);
        return voice.lastContactNanos() != before && voice.lastContactNanos() - begun >= 0;
    }

    private static AppendEntriesReplyProto append(AppendResult result) {
        return AppendEntriesReplyProto.newBuilder().setResult(result).build();
    }

    @Test
    void aLeaderIsHeardByWhatItAppends() {
        assertThat(counts(append(AppendResult.SUCCESS))).isTrue();
        assertThat(counts(append(AppendResult.INCONSISTENCY))).isTrue();
        assertThat(counts(InstallSnapshotReplyProto.getDefaultInstance())).isTrue();
    }

    @Test
    void aCandidateIsNoLeaderAndNeitherIsOneOfThePast() {
        assertThat(counts(RequestVoteReplyProto.getDefaultInstance())).isFalse();
        assertThat(counts(append(AppendResult.NOT_LEADER))).isFalse();
    }
}
