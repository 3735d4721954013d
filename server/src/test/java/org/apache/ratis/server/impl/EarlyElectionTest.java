package org.apache.ratis.server.impl;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EarlyElectionTest {
    /** A candidate for Ratis' own election, whose vote requests are never answered. */
    private final UnansweredCandidate candidate = new UnansweredCandidate();

    @Test
    void lostElectionStopsWaitingForSilentRouter() throws InterruptedException {
        LeaderElection election = LeaderElection.newInstance(candidate, false);
        election.start();
        assertThat(candidate.asked.await(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        // The request runs on another thread. An election that is shut down before it waits ends by itself.
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> candidate.group.equals(thread.getThreadGroup())
                        && thread.getState() == Thread.State.TIMED_WAITING
                        && Arrays.stream(thread.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals("waitForResults"))));

        CompletableFuture<Void> ended = election.shutdown();
        assertThat(ended).as("Ratis alone keeps waiting").isNotDone();

        await().untilAsserted(() -> {
            EarlyElection.interruptWaiting(candidate.group);
            assertThat(ended).isDone();
        });
    }

    /** Ratis leaves a follower in this state if the log refuses an append. */
    @Test
    void followerWronglyMarkedBusyCanCampaignAgain(@TempDir Path directory) throws IOException {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        GrpcConfigKeys.Server.setPort(properties, 0);
        TimeDuration never = TimeDuration.valueOf(1, TimeUnit.HOURS);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, never.multiply(2));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, never);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, never.multiply(2));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, never);
        RaftGroup group = RaftGroup.valueOf(
                RaftGroupId.randomId(), UnansweredCandidate.peer("n1"), UnansweredCandidate.peer("n2"));
        try (RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf("n1"))
                .setGroup(group)
                .setStateMachine(new BaseStateMachine())
                .setProperties(properties)
                .build()) {
            server.start();
            RaftServerImpl follower = (RaftServerImpl) server.getDivision(group.getGroupId());
            assertThat(EarlyElection.unblock(follower, 0)).as("nothing to do").isFalse();

            follower.updateLastRpcTime(FollowerState.UpdateType.APPEND_START);

            assertThat(EarlyElection.campaign(follower, null, 0)).isFalse();
            assertThat(EarlyElection.unblock(follower, 60_000))
                    .as("it may be busy")
                    .isFalse();
            assertThat(EarlyElection.unblock(follower, 0)).isTrue();
            assertThat(EarlyElection.campaign(follower, null, 0)).isTrue();
        }
    }

    private static final class UnansweredCandidate implements LeaderElection.ServerInterface {
        private static final RaftGroupMemberId MEMBER =
                RaftGroupMemberId.valueOf(RaftPeerId.valueOf("n1"), RaftGroupId.randomId());

        private final ThreadGroup group = new ThreadGroup("division");
        private final CountDownLatch asked = new CountDownLatch(1);

        @Override
        public RaftGroupMemberId getMemberId() {
            return MEMBER;
        }

        @Override
        public boolean isAlive() {
            return true;
        }

        @Override
        public boolean isCandidate() {
            return true;
        }

        @Override
        public long getCurrentTerm() {
            return 1;
        }

        @Override
        public long getLastCommittedIndex() {
            return 1;
        }

        @Override
        public TermIndex getLastEntry() {
            return TermIndex.valueOf(1, 1);
        }

        @Override
        public boolean isPreVoteEnabled() {
            return true;
        }

        @Override
        public LeaderElection.ConfAndTerm initElection(LeaderElection.Phase phase) {
            List<RaftPeer> peers = List.of(peer("n1"), peer("n2"));
            return new LeaderElection.ConfAndTerm(
                    RaftConfigurationImpl.newBuilder()
                            .setConf(peers)
                            .setLogEntryIndex(0)
                            .build(),
                    1);
        }

        private static RaftPeer peer(String id) {
            return RaftPeer.newBuilder().setId(id).build();
        }

        @Override
        public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
            asked.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new IOException("no answer");
        }

        @Override
        public void changeToLeader() {
            throw new AssertionError("nobody voted");
        }

        @Override
        public void rejected(long term, LeaderElection.ResultAndTerm result) {
            throw new AssertionError("nobody voted");
        }

        @Override
        public void shutdown() {}

        @Override
        public Timekeeper getLeaderElectionTimer() {
            return () -> () -> 0;
        }

        @Override
        public void onNewLeaderElectionCompletion() {}

        @Override
        public TimeDuration getRandomElectionTimeout() {
            return TimeDuration.valueOf(1, TimeUnit.HOURS);
        }

        @Override
        public ThreadGroup getThreadGroup() {
            return group;
        }
    }
}
