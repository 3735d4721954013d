package io.peerlink.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReadinessTest {
    @TempDir
    private Path directory = Path.of("");

    private final LeaderGate gate = new LeaderGate(Optional::empty, () -> 0);
    private boolean reachesMajority = true;

    @BeforeEach
    void beCurrent() {
        gate.setReplica(true, Optional.of("n2"));
    }

    private static RouterStatus status(Role role, Optional<String> leader, long known, long applied) {
        return new RouterStatus(role, 7, leader, leader, known, known, 0, applied, 0, List.of());
    }

    private List<String> failing(Supplier<RouterStatus> status, long floorBytes) {
        FreeSpace freeSpace = new FreeSpace(directory, floorBytes);
        freeSpace.refresh();
        Readiness.Report report = new Readiness("n1", status, gate, () -> reachesMajority, freeSpace).check();
        assertThat(report.ready())
                .isEqualTo(report.checks().stream()
                        .allMatch(check -> check.ok() || check.name().equals("disk")));
        return report.checks().stream()
                .filter(check -> !check.ok())
                .map(Readiness.Check::name)
                .toList();
    }

    @Test
    void aFollowerThatKnowsItsLeaderIsReady() {
        assertThat(failing(() -> status(Role.FOLLOWER, Optional.of("n2"), 2_000, 1_000), 0))
                .isEmpty();
    }

    @Test
    void aLeaderIsReadyOnlyWhileAMajorityConfirmsIt() {
        Supplier<RouterStatus> leading = () -> status(Role.LEADER, Optional.of("n1"), 5, 5);
        gate.gained(7);
        assertThat(failing(leading, 0)).isEmpty();

        reachesMajority = false;
        assertThat(failing(leading, 0)).containsExactly("clients");
    }

    @Test
    void notReadyWithoutLeader() {
        gate.setReplica(false, Optional.empty());

        assertThat(failing(() -> status(Role.CANDIDATE, Optional.empty(), 5, 5), 0))
                .containsExactly("leader", "clients");
    }

    @Test
    void notReadyIfApplyLagExceedsLimit() {
        assertThat(failing(() -> status(Role.FOLLOWER, Optional.of("n2"), 2_001, 1_000), 0))
                .containsExactly("caught_up");
    }

    @Test
    void notReadyUntilEvenASmallGapIsClosed() {
        Optional<String> leader = Optional.of("n2");

        assertThat(failing(() -> new RouterStatus(Role.FOLLOWER, 7, leader, leader, 19, 60, 50, 19, 0, List.of()), 0))
                .containsExactly("caught_up");
        assertThat(failing(() -> new RouterStatus(Role.FOLLOWER, 7, leader, leader, 50, 60, 50, 50, 0, List.of()), 0))
                .isEmpty();
    }

    @Test
    void notReadyWhileWaitingToJoin() {
        assertThat(failing(() -> status(Role.STARTING, Optional.of("n2"), 0, 0), 0))
                .containsExactly("caught_up");
    }

    @Test
    void notReadyWithEmptyLog() {
        assertThat(failing(() -> status(Role.FOLLOWER, Optional.of("n2"), 5, -1), 0))
                .containsExactly("caught_up");
    }

    @Test
    void aLowDiskIsReportedWithoutFailingReadiness() {
        assertThat(failing(() -> status(Role.LEADER, Optional.of("n1"), 5, 5), Long.MAX_VALUE))
                .containsExactly("disk");
    }

    @Test
    void reportsClosedLog() {
        assertThat(failing(
                        () -> {
                            throw new LogUnavailableException("closed");
                        },
                        0))
                .containsExactly("log");
    }
}
