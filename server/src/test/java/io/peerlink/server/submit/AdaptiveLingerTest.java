package io.peerlink.server.submit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class AdaptiveLingerTest {
    private static final long WAY = 2_000_000;
    private static final long NOW = 5_000_000_000L;

    private final AdaptiveLinger linger = new AdaptiveLinger();

    AdaptiveLingerTest() {
        LongStream.range(0, 100).forEach(entry -> linger.onApplied(WAY));
        linger.onSubmitted(NOW);
    }

    @Test
    void anEntryLeavesHalfAsLongAgainAfterTheOneBeforeAsEntriesTake() {
        assertThat(linger.waitNanos(NOW + WAY)).isBetween(WAY / 2 - 1_000, WAY / 2);
        assertThat(linger.waitNanos(NOW + 5 * WAY / 4)).isBetween(WAY / 4 - 1_000, WAY / 4);
        assertThat(linger.waitNanos(NOW + 3 * WAY / 2)).isZero();
        assertThat(linger.waitNanos(NOW + 100 * WAY)).isZero();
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
        assertThat(linger.waitNanos(NOW + WAY)).isPositive();
        linger.onWaited(0);
        assertThat(leaveAtOnce()).isEqualTo(AdaptiveLinger.SKIPS_MIN);
        linger.onWaited(0);
        assertThat(leaveAtOnce()).isEqualTo(2 * AdaptiveLinger.SKIPS_MIN);

        linger.onWaited(1);
        assertThat(leaveAtOnce()).isZero();
        linger.onWaited(0);
        assertThat(leaveAtOnce()).isEqualTo(AdaptiveLinger.SKIPS_MIN);
    }

    @Test
    void inTheEndOneInAThousandWaitsForNobody() {
        for (int vain = 0; vain < 100; vain++) {
            linger.onWaited(0);
        }
        assertThat(leaveAtOnce()).isEqualTo(AdaptiveLinger.SKIPS_MAX);
    }

    @Test
    void aStallDoesNotSlowDownWhatComesAfterIt() {
        LongStream.range(0, 100).forEach(entry -> linger.onApplied(1_000_000_000));
        assertThat(linger.waitNanos(NOW)).isLessThanOrEqualTo(3 * AdaptiveLinger.LATENCY_NANOS_MAX / 2);
    }

    /** Returns the number of batches that skip the delay before the next one waits. */
    private int leaveAtOnce() {
        int entries = 0;
        while (linger.waitNanos(NOW + WAY) == 0) {
            entries++;
        }
        return entries;
    }
}
