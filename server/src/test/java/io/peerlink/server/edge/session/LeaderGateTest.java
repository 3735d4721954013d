package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class LeaderGateTest {
    private final AtomicReference<Optional<String>> other = new AtomicReference<>(Optional.empty());
    private final AtomicLong now = new AtomicLong();
    private final LeaderGate leadership = new LeaderGate(other::get, now::get);
    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void runsWaitingTaskWhenThisRouterBecomesLeader() {
        leadership.whenDecided(runs::incrementAndGet);
        leadership.check();
        assertThat(runs).as("there is no leader yet").hasValue(0);
        leadership.gained(3);
        leadership.check();
        assertThat(runs).hasValue(1);
        leadership.whenDecided(runs::incrementAndGet);
        assertThat(runs).as("at once").hasValue(2);
    }

    @Test
    void runsWaitingTaskWhenAnotherLeaderIsKnown() {
        leadership.whenDecided(runs::incrementAndGet);
        other.set(Optional.of("10.0.0.2:7401"));
        leadership.check();
        leadership.check();
        assertThat(runs).hasValue(1);
    }

    @Test
    void runsWaitingTaskAfterTimeout() {
        leadership.whenDecided(runs::incrementAndGet);
        now.addAndGet(1_000_000_000);
        leadership.check();
        assertThat(runs).hasValue(0);
        now.addAndGet(1_000_000_000);
        leadership.check();
        assertThat(runs).hasValue(1);
    }

    @Test
    void doesNotRunCancelledTask() {
        Runnable task = runs::incrementAndGet;
        leadership.whenDecided(task);
        leadership.forget(task);
        leadership.gained(3);
        assertThat(runs).hasValue(0);
    }
}
