package io.peerlink.server.submit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class AdaptiveLingerTest {
    private static final long WAY = 2_000_000;
    private static final long NOW = 5_000_000_000L;

    private final AdaptiveLinger pace = new AdaptiveLinger();

    AdaptiveLingerTest() {
        LongStream.range(0, 100).forEach(entry -> pace.arrived(WAY));
        pace.left(NOW);
    }

    @Test
    void anEntryLeavesHalfAsLongAgainAfterTheOneBeforeAsEntriesTake() {
        assertThat(pace.waitNanos(NOW + WAY)).isBetween(WAY / 2 - 1_000, WAY / 2);
        assertThat(pace.waitNanos(NOW + 5 * WAY / 4)).isBetween(WAY / 4 - 1_000, WAY / 4);
        assertThat(pace.waitNanos(NOW + 3 * WAY / 2)).isZero();
        assertThat(pace.waitNanos(NOW + 100 * WAY)).isZero();
    }

    @Test
    void theFirstEntryLeavesAtOnce() {
        assertThat(new AdaptiveLinger().waitNanos(NOW)).isZero();
        assertThat(new AdaptiveLinger().waitNanos(-NOW))
                .as("the clock may begin below zero")
                .isZero();
    }

    @Test
    void whoWaitedForNobodyWaitsNoMoreForAWhile() {
        assertThat(pace.waitNanos(NOW + WAY)).isPositive();
        pace.waited(0);
        assertThat(leaveAtOnce()).isEqualTo(AdaptiveLinger.SPARED_MIN);
        pace.waited(0);
        assertThat(leaveAtOnce()).isEqualTo(2 * AdaptiveLinger.SPARED_MIN);

        pace.waited(1);
        assertThat(leaveAtOnce()).isZero();
        pace.waited(0);
        assertThat(leaveAtOnce()).isEqualTo(AdaptiveLinger.SPARED_MIN);
    }

    @Test
    void inTheEndOneInAThousandWaitsForNobody() {
        for (int vain = 0; vain < 100; vain++) {
            pace.waited(0);
        }
        assertThat(leaveAtOnce()).isEqualTo(AdaptiveLinger.SPARED_MAX);
    }

    @Test
    void aStallDoesNotSlowDownWhatComesAfterIt() {
        LongStream.range(0, 100).forEach(entry -> pace.arrived(1_000_000_000));
        assertThat(pace.waitNanos(NOW)).isLessThanOrEqualTo(3 * AdaptiveLinger.WAY_NANOS_MAX / 2);
    }

    /** How many do before one waits, if each could. */
    private int leaveAtOnce() {
        int entries = 0;
        while (pace.waitNanos(NOW + WAY) == 0) {
            entries++;
        }
        return entries;
    }
}
