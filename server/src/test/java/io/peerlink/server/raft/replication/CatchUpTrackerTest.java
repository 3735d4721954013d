package io.peerlink.server.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;

final class CatchUpTrackerTest {
    private final RaftGroupId group = RaftGroupId.randomId();
    private final CatchUpTracker tracker = new CatchUpTracker(group);

    private static RaftRpcRequestProto.Builder from(RaftGroupId sender) {
        return RaftRpcRequestProto.newBuilder().setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(sender));
    }

    private void append(RaftGroupId sender, long committed, AppendResult result, long nextIndex) {
        tracker.onRequest(AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from(sender))
                .addCommitInfos(CommitInfoProto.newBuilder().setCommitIndex(committed))
                .build());
        tracker.onReply(AppendEntriesReplyProto.newBuilder()
                .setResult(result)
                .setNextIndex(nextIndex)
                .build());
    }

    @Test
    void aGapSetsATargetThatLaterAppendsDoNotMove() {
        append(group, 1_608, AppendResult.INCONSISTENCY, 20);
        append(group, 1_700, AppendResult.SUCCESS, 20);

        assertThat(tracker.targetIndex()).isEqualTo(1_608);
        assertThat(tracker.committedIndex()).isEqualTo(1_700);
    }

    @Test
    void aRejectedDuplicateIsNoGap() {
        append(group, 50, AppendResult.INCONSISTENCY, 51);

        assertThat(tracker.targetIndex()).isZero();
    }

    @Test
    void aChunkOfACheckpointSetsTheTarget() {
        InstallSnapshotRequestProto.Builder chunk =
                InstallSnapshotRequestProto.newBuilder().setServerRequest(from(group));
        chunk.getSnapshotChunkBuilder().getTermIndexBuilder().setIndex(900);

        tracker.onRequest(chunk.build());

        assertThat(tracker.targetIndex()).isEqualTo(900);
    }

    @Test
    void theLeaderOfAnotherClusterIsIgnored() {
        append(RaftGroupId.randomId(), 1_608, AppendResult.NOT_LEADER, 20);

        assertThat(tracker.committedIndex()).isZero();
    }
}
