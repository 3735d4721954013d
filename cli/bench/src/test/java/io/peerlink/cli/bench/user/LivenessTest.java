package io.peerlink.cli.bench.user;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LivenessTest {
    private final Liveness liveness = new Liveness();

    @Test
    void pingsEverySecondByDefault() {
        assertThat(answeredPingsInAMinute(0)).isEqualTo(60);
    }

    @Test
    void anIdleUserPingsAtTheRoutersInterval() {
        assertThat(answeredPingsInAMinute(25_000)).isEqualTo(2);
    }

    @Test
    void theTimeoutDoublesAfterASilentStream() {
        assertThat(ticksUntilDead(0)).isEqualTo(6);
        liveness.heard(false);
        assertThat(ticksUntilDead(0)).isEqualTo(11);
    }

    @Test
    void anIdleUsersTimeoutCountsFromItsPing() {
        assertThat(ticksUntilDead(15_000)).isEqualTo(20);
    }

    private int answeredPingsInAMinute(long idlePingMs) {
        int pings = 0;
        for (int i = 0; i < 60; i++) {
            Liveness.Action action = liveness.tick(idlePingMs);
            assertThat(action).isNotEqualTo(Liveness.Action.DEAD);
            if (action == Liveness.Action.PING) {
                pings++;
                liveness.heard(true);
            }
        }
        return pings;
    }

    private int ticksUntilDead(long idlePingMs) {
        int ticks = 1;
        while (ticks < 100 && liveness.tick(idlePingMs) != Liveness.Action.DEAD) {
            ticks++;
        }
        return ticks;
    }
}
