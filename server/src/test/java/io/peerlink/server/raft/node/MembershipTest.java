package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.config.ServerConfig.RouterAddress;
import io.peerlink.server.raft.Checkpoints;
import io.peerlink.server.raft.ElectionTimeouts;
import io.peerlink.server.raft.MembershipChange;
import io.peerlink.server.raft.MembershipOutcome;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.Stubs;
import io.peerlink.server.raft.transport.RaftMembers;
import io.peerlink.server.raft.transport.RouterAddresses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LeaderInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MembershipTest {
    private static final List<RaftPeer> PEERS = List.of(peer("n1"), peer("n2"));

    private volatile RaftPeerRole role = RaftPeerRole.LEADER;
    private volatile @Nullable RaftPeerId knownLeader;

    private static RaftPeer peer(String id) {
        return RaftPeer.newBuilder()
                .setId(id)
                .setAddress(id + ":11")
                .setClientAddress(id + ":1")
                .build();
    }

    /** Returns a stub of leader n1 that accepts every request. Follower n2 has been silent for the given time. */
    private RaftServer leader(long silentMs) {
        return leader(
                silentMs,
                request -> CompletableFuture.completedFuture(RaftClientReply.newBuilder()
                        .setRequest(request)
                        .setSuccess()
                        .build()));
    }

    private RaftServer leader(
            long silentMs, Function<RaftClientRequest, CompletableFuture<RaftClientReply>> onRequest) {
        RoleInfoProto leading = RoleInfoProto.newBuilder()
                .setLeaderInfo(LeaderInfoProto.newBuilder()
                        .addFollowerInfo(ServerRpcProto.newBuilder()
                                .setId(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8("n2")))
                                .setLastRpcElapsedTimeMs(silentMs)))
                .build();
        DivisionInfo info = Stubs.of(
                DivisionInfo.class,
                Map.of(
                        "getCurrentRole",
                        none -> role,
                        "getLeaderId",
                        none -> knownLeader,
                        "getRoleInfoProto",
                        none -> leading));
        RaftConfiguration configuration = Stubs.of(
                RaftConfiguration.class, Map.of("getCurrentPeers", which -> which == null ? PEERS : List.of()));
        RaftServer.Division division = Stubs.of(
                RaftServer.Division.class,
                Map.of(
                        "getInfo",
                        none -> info,
                        "getRaftConf",
                        none -> configuration,
                        "getCommitInfos",
                        none -> List.of(CommitInfoProto.newBuilder()
                                .setServer(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8("n2")))
                                .build())));
        return Stubs.of(
                RaftServer.class,
                Map.of(
                        "getId",
                        none -> RaftPeerId.valueOf("n1"),
                        "getDivision",
                        group -> division,
                        "transferLeadershipAsync",
                        arguments -> onRequest.apply((RaftClientRequest) arguments[0]),
                        "setConfigurationAsync",
                        arguments -> onRequest.apply((RaftClientRequest) arguments[0])));
    }

    private MembershipOutcome transfer(Duration electionTimeoutMax, long silentMs, Optional<String> to) {
        return new Membership(
                        leader(silentMs),
                        RaftGroupId.randomId(),
                        FakeMembership.AT_ONCE,
                        new RouterAddresses(List.of()),
                        new ElectionTimeouts(electionTimeoutMax, electionTimeoutMax))
                .transfer(to)
                .join();
    }

    @ParameterizedTest
    @ValueSource(longs = {400, 10_000})
    void routerCountsAsReachableForThreeElectionTimeouts(long electionTimeoutMaxMs) {
        Duration longest = Duration.ofMillis(electionTimeoutMaxMs);
        long silence = 3 * electionTimeoutMaxMs;
        assertThat(transfer(longest, silence - 1, Optional.of("n2"))).isEqualTo(new MembershipOutcome.Done("n2"));
        assertThat(transfer(longest, silence, Optional.of("n2")))
                .isEqualTo(new MembershipOutcome.Refused(MembershipOutcome.Reason.NO_PROGRESS, "n2 is not reachable"));
        assertThat(transfer(longest, silence, Optional.empty()))
                .isEqualTo(new MembershipOutcome.Refused(
                        MembershipOutcome.Reason.NO_PROGRESS, "no follower is reachable"));
    }

    /** Ratis answers a request with the checkpoint that is already in progress. */
    @Test
    void repeatsCheckpointThatStartedBeforeRequest() {
        AtomicLong made = new AtomicLong(7);
        Checkpoints checkpoints = new Checkpoints() {
            @Override
            public long demand() {
                return 9;
            }

            @Override
            public long newestIndex() {
                return made.get();
            }
        };

        MembershipOutcome outcome = FakeMembership.makingCheckpoints(made::incrementAndGet, checkpoints)
                .checkpoint()
                .join();

        assertThat(outcome).isInstanceOf(MembershipOutcome.Done.class);
        assertThat(made).hasValue(9);
    }

    /** Ratis still stores the old address. */
    @Test
    void configuredAddressOverridesStoredAddress() {
        RouterAddresses now =
                new RouterAddresses(List.of(new RouterAddress("n2", HostPort.of("m5:1"), HostPort.of("m5:11"))));
        assertThat(now.raft(peer("n2"))).isEqualTo("m5:11");
        assertThat(now.raft(peer("n1"))).isEqualTo("n1:11");
        assertThat(now.isSame(peer("n2"), new Member("n2", "m5:1", "m5:11"))).isTrue();
        assertThat(now.isSame(peer("n2"), new Member("n2", "n2:1", "n2:11"))).isFalse();
    }

    /** Otherwise Ratis 3.3.0 would refuse writes until the next election. */
    @Test
    void stepsDownIfTransferFailsBeforeContactingSuccessor() {
        List<RaftPeerId> successors = new ArrayList<>();
        Membership membership = membership(request -> {
            successors.add(((TransferLeadershipRequest) request).getNewLeader());
            return CompletableFuture.completedFuture(RaftClientReply.newBuilder()
                    .setRequest(request)
                    .setException(new TransferLeadershipException(
                            "n1: Failed to transfer leadership to n2: COMPLETED_EXCEPTIONALLY: no route to host"))
                    .build());
        });

        assertThat(membership.transfer(Optional.of("n2")).join()).isInstanceOf(MembershipOutcome.Refused.class);

        assertThat(successors).containsExactly(RaftPeerId.valueOf("n2"), null);
    }

    private List<String> membersAfterEachStep(long silentMs, MembershipChange change) {
        List<String> members = new ArrayList<>();
        MembershipOutcome outcome = membership(silentMs, request -> {
                    members.add(RaftMembers.names(
                            ((SetConfigurationRequest) request).getArguments().getServersInNewConf()));
                    return CompletableFuture.completedFuture(RaftClientReply.newBuilder()
                            .setRequest(request)
                            .setSuccess()
                            .build());
                })
                .change(change)
                .join();
        assertThat(outcome).isInstanceOf(MembershipOutcome.Done.class);
        return members;
    }

    /** The majorities before and after each step must overlap, even for a leader that is elected during the change. */
    @Test
    void reachableRouterIsReplacedInTwoSteps() {
        MembershipChange replace = new MembershipChange.Replace("n2", new Member("n4", "m4:1", "m4:11"));

        assertThat(membersAfterEachStep(1, replace)).containsExactly("n1, n2, n4", "n1, n4");
        assertThat(membersAfterEachStep(60_000, replace))
                .as("a dead router cannot vote, and would weaken the intermediate quorum")
                .containsExactly("n1, n4");
    }

    @Test
    void aSuccessorReplacesTheRouterWithItsIdInOneStep() {
        MembershipChange replace =
                new MembershipChange.Replace("n2", new Member("n2", "n2:1", "n2:11", "n2~0a1b2c3d", false));
        MembershipChange same = new MembershipChange.Replace("n2", new Member("n2", "n2:1", "n2:11"));

        assertThat(membersAfterEachStep(60_000, replace)).containsExactly("n1, n2");
        assertThat(membersAfterEachStep(1, same))
                .as("the router is already the member")
                .isEmpty();
    }

    private Membership membership(Function<RaftClientRequest, CompletableFuture<RaftClientReply>> onRequest) {
        return membership(1, onRequest);
    }

    private Membership membership(
            long silentMs, Function<RaftClientRequest, CompletableFuture<RaftClientReply>> onRequest) {
        return new Membership(
                leader(silentMs, onRequest),
                RaftGroupId.randomId(),
                FakeMembership.AT_ONCE,
                new RouterAddresses(List.of()),
                new ElectionTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(1)));
    }

    /** Ratis does not cancel the timer of a finished request, so that timer fails a later one. */
    @Test
    void retriesCheckpointAfterStaleTimeout() {
        AtomicInteger asked = new AtomicInteger();
        Membership membership = FakeMembership.makingCheckpoints(() -> {
            if (asked.incrementAndGet() == 1) {
                throw new CompletionException(new TimeoutIOException("within 60000ms"));
            }
        });

        assertThat(membership.checkpoint().join()).isInstanceOf(MembershipOutcome.Done.class);
        assertThat(asked).hasValue(2);
    }

    /** The same holds for the timer of a finished transfer. */
    @Test
    void retriesTransferAfterStaleTimeout() {
        AtomicInteger asked = new AtomicInteger();
        Membership membership = membership(request -> asked.incrementAndGet() == 1
                ? timeOut(request)
                : CompletableFuture.completedFuture(RaftClientReply.newBuilder()
                        .setRequest(request)
                        .setSuccess()
                        .build()));

        assertThat(membership.transfer(Optional.of("n2"), Duration.ofMinutes(1)).join())
                .isEqualTo(new MembershipOutcome.Done("n2"));
    }

    @Test
    void transferFailsAtItsOwnTimeout() {
        assertThat(membership(MembershipTest::timeOut)
                        .transfer(Optional.of("n2"), Duration.ofMillis(100))
                        .join())
                .isEqualTo(new MembershipOutcome.Refused(MembershipOutcome.Reason.NO_PROGRESS, "n2 did not take over"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "n3"})
    void transferReportsTheResultOfAnElectionThatOutlastsTheTimeout(String winner) {
        CompletableFuture<MembershipOutcome> outcome = membership(request -> {
                    role = RaftPeerRole.FOLLOWER;
                    return timeOut(request);
                })
                .transfer(Optional.of("n2"), Duration.ofMinutes(1));

        knownLeader = RaftPeerId.valueOf(winner);

        assertThat(outcome.join())
                .isInstanceOf(winner.equals("n2") ? MembershipOutcome.Done.class : MembershipOutcome.Refused.class);
    }

    private static CompletableFuture<RaftClientReply> timeOut(RaftClientRequest request) {
        return CompletableFuture.completedFuture(RaftClientReply.newBuilder()
                .setRequest(request)
                .setException(new TransferLeadershipException(
                        "n1: Failed to transfer leadership to n2 (the current leader is n1): TIMED_OUT(3s)"))
                .build());
    }

    @Test
    void reportsSuccessorDuringTransfer() {
        CompletableFuture<RaftClientReply> moved = new CompletableFuture<>();
        Membership membership = membership(request -> moved);
        assertThat(membership.successor()).isEmpty();

        CompletableFuture<MembershipOutcome> outcome = membership.transfer(Optional.of("n2"));

        assertThat(membership.successor()).contains(RaftPeerId.valueOf("n2"));
        moved.completeExceptionally(new TransferLeadershipException("too late"));
        assertThat(outcome.join()).isInstanceOf(MembershipOutcome.Refused.class);
        assertThat(membership.successor()).isEmpty();
    }
}
