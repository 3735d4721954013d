package io.peerlink.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.session.LivenessMonitor.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LivenessMonitorTest {
    private static final long TIMEOUT = 1_600;
    private static final long TICK = 100;

    private final LivenessMonitor liveness = new LivenessMonitor(TIMEOUT, TIMEOUT, 0);
    private long now;

    /** Advances the clock until the verdict is not HEALTHY, and returns that verdict. */
    private Verdict next(long lastFrame, boolean outcomesPending) {
        for (int i = 0; i < 100; i++) {
            now += TICK;
            Verdict verdict = liveness.check(now, lastFrame, lastFrame, outcomesPending);
            if (verdict != Verdict.HEALTHY) {
                return verdict;
            }
        }
        return Verdict.HEALTHY;
    }

    @Test
    void idleSessionPingsThenProbesThenDisconnects() {
        assertThat(next(0, false)).isEqualTo(Verdict.PING);
        assertThat(now).isEqualTo(1_700);
        liveness.pinged(now);
        assertThat(next(0, false)).isEqualTo(Verdict.PROBE);
        assertThat(now).isEqualTo(2_600);
        while (next(0, false) == Verdict.PROBE) {}
        assertThat(now).isEqualTo(3_400);
    }

    @Test
    void disconnectsWithinTheTimeoutWhileOutcomesArePending() {
        assertThat(next(0, true)).isEqualTo(Verdict.PING);
        liveness.pinged(now);
        assertThat(next(0, true)).isEqualTo(Verdict.PROBE);
        while (next(0, true) == Verdict.PROBE) {}
        assertThat(now).isLessThanOrEqualTo(TIMEOUT + 2 * TICK);
    }

    @Test
    void responsiveLeaderWithoutProgressIsProbedButKept() {
        Verdict verdict = Verdict.HEALTHY;
        for (int i = 0; i < 50; i++) {
            now += TICK;
            verdict = liveness.check(now, now - 1, now - 1, true);
            assertThat(verdict).isNotEqualTo(Verdict.DISCONNECT);
        }
        assertThat(verdict).isEqualTo(Verdict.PROBE);
        liveness.progressed(now);
        assertThat(liveness.check(now + 1, now, now, true)).isEqualTo(Verdict.HEALTHY);
    }

    @Test
    void localPauseDoesNotCountAsSilence() {
        liveness.check(100, 50, 50, true);

        assertThat(liveness.check(10_000, 50, 50, true)).isNotEqualTo(Verdict.DISCONNECT);
    }

    @Test
    void arrivingBytesKeepASilentStreamUntilTheyStop() {
        assertThat(next(0, true)).isEqualTo(Verdict.PING);
        liveness.pinged(now);
        for (; now < 20 * TIMEOUT; now += TICK) {
            assertThat(liveness.check(now, 0, now, true)).isNotEqualTo(Verdict.DISCONNECT);
        }
        long lastByte = now;

        while (liveness.check(now, 0, lastByte, true) != Verdict.DISCONNECT) {
            now += TICK;
        }

        assertThat(now - lastByte).isEqualTo(TIMEOUT + TICK);
    }

    @Test
    void idleSessionPingsAtTheRoutersInterval() {
        liveness.setIdlePingNanos(8_000);

        assertThat(next(0, false)).isEqualTo(Verdict.PING);
        assertThat(now).isEqualTo(8_100);
    }

    @Test
    void keepAliveFollowsTheRoutersIntervalButPrecedesItsTimeout() {
        assertThat(Duration.ofNanos(liveness.keepAliveNanos())).hasSeconds(10);
        liveness.setIdlePingNanos(Duration.ofSeconds(25).toNanos());
        assertThat(Duration.ofNanos(liveness.keepAliveNanos())).hasSeconds(25);
        liveness.setIdlePingNanos(Duration.ofSeconds(40).toNanos());
        assertThat(Duration.ofNanos(liveness.keepAliveNanos())).hasSeconds(30);
    }

    @Test
    void routersIntervalDoesNotDelayAPingWhileOutcomesArePending() {
        liveness.setIdlePingNanos(8_000);

        assertThat(next(0, true)).isEqualTo(Verdict.PING);
        assertThat(now).isLessThan(TIMEOUT / 2);
    }
}
