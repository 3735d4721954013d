package io.peerlink.server.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.Stubs;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.LeaderInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

final class MissingAppenderDetectorTest {
    private List<String> members = List.of("n1", "n2", "n3");
    private List<String> listeners = List.of();
    private List<String> served = List.of("n2", "n3");
    private RaftPeerRole role = RaftPeerRole.LEADER;
    private final AtomicInteger steppedDown = new AtomicInteger();

    private final DivisionInfo info = Stubs.of(
            DivisionInfo.class,
            Map.of(
                    "getCurrentRole",
                    none -> role,
                    "getRoleInfoProto",
                    none -> RoleInfoProto.newBuilder()
                            .setLeaderInfo(LeaderInfoProto.newBuilder()
                                    .addAllFollowerInfo(served.stream()
                                            .map(MissingAppenderDetectorTest::follower)
                                            .toList()))
                            .build()));
    private final RaftConfiguration configuration = Stubs.of(
            RaftConfiguration.class,
            Map.of(
                    "getCurrentPeers",
                    asked -> (asked == null ? members : listeners)
                            .stream()
                                    .map(id -> RaftPeer.newBuilder().setId(id).build())
                                    .toList()));
    private final RaftServer.Division division = Stubs.of(
            RaftServer.Division.class,
            Map.of(
                    "getId",
                    none -> RaftPeerId.valueOf("n1"),
                    "getInfo",
                    none -> info,
                    "getRaftConf",
                    none -> configuration));
    private final MissingAppenderDetector detector =
            new MissingAppenderDetector(() -> division, steppedDown::incrementAndGet);

    private static ServerRpcProto follower(String id) {
        return ServerRpcProto.newBuilder()
                .setId(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(id)))
                .build();
    }

    private int stepDownsAfterTwoChecks() {
        detector.run();
        detector.run();
        return steppedDown.get();
    }

    @Test
    void leaderWithAllAppendersDoesNotStepDown() {
        assertThat(stepDownsAfterTwoChecks()).isZero();
        // A joining router has an appender before it becomes a member.
        served = List.of("n2", "n3", "n4");
        assertThat(stepDownsAfterTwoChecks()).isZero();
    }

    @Test
    void leaderWithMissingAppenderStepsDown() {
        members = List.of("n1", "n2", "n3", "n4");
        detector.run();
        assertThat(steppedDown).as("the appender may be about to start").hasValue(0);
        detector.run();
        assertThat(steppedDown).hasValue(1);
    }

    @Test
    void followerNeedsNoAppenders() {
        role = RaftPeerRole.FOLLOWER;
        served = List.of();
        assertThat(stepDownsAfterTwoChecks()).isZero();
    }

    @Test
    void aListenerNeedsAnAppenderToo() {
        listeners = List.of("n4");
        assertThat(stepDownsAfterTwoChecks()).isOne();
    }
}
