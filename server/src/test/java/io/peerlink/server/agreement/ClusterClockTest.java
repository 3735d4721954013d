package io.peerlink.server.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClusterClockTest {
    private static final long HOUR = 3_600_000;

    private long monotonicMs = -5_000;
    private long realMs = 1_800_000_000_000L;
    private long appliedMs;
    private long leaderChanges;
    private ClusterClock clock = start();

    private ClusterClock start() {
        return new ClusterClock(
                () -> Instant.ofEpochMilli(realMs), () -> monotonicMs, () -> appliedMs, () -> leaderChanges);
    }

    /** Lets time pass, with an entry after each step. */
    private void run(long ms, long stepMs) {
        for (long passed = 0; passed < ms; passed += stepMs) {
            monotonicMs += stepMs;
            realMs += stepMs;
            appliedMs = Math.max(appliedMs, clock.millis());
            assertThat(clock.millis()).isEqualTo(appliedMs);
        }
    }

    private void jumpAndCorrect(long ms) {
        realMs += ms;
        run(5_000, 1_000);
        realMs -= ms;
    }

    @Test
    void theGapClosesInFiveTimesItsLength() {
        jumpAndCorrect(8 * HOUR);
        assertThat(clock.aheadMs()).isEqualTo(8 * HOUR);
        run(35 * HOUR, HOUR);
        assertThat(clock.aheadMs()).isEqualTo(HOUR);
        run(6 * HOUR, HOUR);
        assertThat(clock.aheadMs()).isZero();
        assertThat(clock.millis()).isEqualTo(realMs);
    }

    @Test
    void durationsElapseAtAnyRateOfEntriesAndAfterARestart() {
        jumpAndCorrect(8 * HOUR);
        long before = clock.millis();
        run(1_000, 1);
        clock = start();
        assertThat(clock.millis()).isEqualTo(before + 800);
        run(1_000, 1_000);
        assertThat(clock.millis()).isEqualTo(before + 1_600);
    }

    @Test
    void aNewLeaderContinuesFromTheLastEntryAlthoughItOutlastedAnOutage() {
        jumpAndCorrect(8 * HOUR);
        long beforeOutage = clock.millis();
        monotonicMs += 60_000;
        realMs += 60_000;
        // A router that restarted leads for one second. Its clock has not counted the outage.
        leaderChanges++;
        appliedMs = beforeOutage + 800;
        assertThat(clock.millis()).isEqualTo(beforeOutage + 800);

        leaderChanges++;
        assertThat(clock.millis()).isEqualTo(beforeOutage + 800);
        run(1_000, 1_000);
        assertThat(clock.millis()).isEqualTo(beforeOutage + 1_600);
    }

    @Test
    void aTimeThatReachedNoEntryLeavesNoGap() {
        realMs += HOUR;
        assertThat(clock.millis()).isEqualTo(realMs);
        realMs -= HOUR;
        assertThat(clock.millis()).isEqualTo(realMs);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 39, 41})
    void aConvertedTimeArrivesAtItsRealTime(long hours) {
        jumpAndCorrect(8 * HOUR);
        long dueMs = clock.fromReal(realMs + hours * HOUR);
        run(hours * HOUR, HOUR);
        assertThat(clock.millis()).isEqualTo(dueMs);
    }

    @Test
    void aSmallSkewAndExtremeTimesNeedNoConversion() {
        jumpAndCorrect(2_000);
        assertThat(clock.fromReal(realMs + 1_000)).isEqualTo(realMs + 1_000);
        jumpAndCorrect(HOUR);
        assertThat(List.of(Long.MIN_VALUE, 0L, realMs - 1, Long.MAX_VALUE)).allMatch(ms -> clock.fromReal(ms) == ms);
    }
}
