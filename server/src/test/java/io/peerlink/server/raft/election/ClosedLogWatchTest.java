package io.peerlink.server.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.Stubs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Test;

final class ClosedLogWatchTest {
    private final List<String> halts = new ArrayList<>();

    private boolean unknownToOthers;

    private ClosedLogWatch watch(Supplier<RaftServer.Division> division) {
        return new ClosedLogWatch(
                division,
                RaftPeerId.valueOf("n1"),
                () -> unknownToOthers,
                (fault, reason, cause) -> halts.add(fault + ": " + reason));
    }

    private static RaftServer.Division division(LifeCycle.State state, String... members) {
        List<RaftPeer> peers = List.of(members).stream()
                .map(id -> RaftPeer.newBuilder().setId(id).build())
                .toList();
        DivisionInfo info = Stubs.of(DivisionInfo.class, Map.of("getLifeCycleState", none -> state));
        RaftConfiguration configuration = Stubs.of(RaftConfiguration.class, Map.of("getCurrentPeers", none -> peers));
        return Stubs.of(
                RaftServer.Division.class, Map.of("getInfo", none -> info, "getRaftConf", none -> configuration));
    }

    @Test
    void openLogDoesNotHalt() {
        watch(() -> division(LifeCycle.State.RUNNING, "n1")).run();
        assertThat(halts).isEmpty();
    }

    @Test
    void aClosedLogHalts() {
        watch(() -> division(LifeCycle.State.CLOSED, "n1", "n2")).run();
        assertThat(halts).containsExactly("LOG_CLOSED: Ratis closed the log");
    }

    @Test
    void removedRouterHaltsWithRemovalReason() {
        watch(() -> division(LifeCycle.State.CLOSED, "n2")).run();
        assertThat(halts).containsExactly("NOT_WELCOME: this router was removed from the cluster");
    }

    @Test
    void routerRemovedWhileDownHaltsWithRemovalReason() {
        unknownToOthers = true;
        watch(() -> division(LifeCycle.State.CLOSED, "n1", "n2")).run();
        assertThat(halts).containsExactly("NOT_WELCOME: this router was removed from the cluster");
    }

    @Test
    void haltsIfGroupIsMissing() {
        watch(() -> {
                    throw new LogUnavailableException("no such group");
                })
                .run();
        assertThat(halts).containsExactly("LOG_CLOSED: Ratis removed the group");
    }

    /** Otherwise the timer would cancel the watch, and a closed log would go unnoticed. */
    @Test
    void haltsOnUnexpectedError() {
        watch(() -> {
                    throw new IllegalArgumentException("a fault in the watch");
                })
                .run();
        watch(() -> {
                    throw new NoSuchMethodError("another Ratis");
                })
                .run();
        assertThat(halts)
                .containsExactly(
                        "LOG_CLOSED: cannot determine whether the log is open",
                        "LOG_CLOSED: cannot determine whether the log is open");
    }
}
