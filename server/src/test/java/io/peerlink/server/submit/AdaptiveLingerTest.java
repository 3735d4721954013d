package io.peerlink.server.submit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class AdaptiveLingerTest {
    private static final long LATENCY = 2_000_000;
    private static final long NOW = 5_000_000_000L;

    private final AdaptiveLinger linger = new AdaptiveLinger();

    AdaptiveLingerTest() {
        LongStream.range(0, 100).forEach(entry -> linger.onApplied(LATENCY));
        linger.onSubmitted(NOW);
    }

    @Test
    void spacesEntriesByOneAndAHalfCommitLatencies() {
        assertThat(linger.waitNanos(NOW + LATENCY)).isBetween(LATENCY / 2 - 1_000, LATENCY / 2);
        assertThat(linger.waitNanos(NOW + 5 * LATENCY / 4)).isBetween(LATENCY / 4 - 1_000, LATENCY / 4);
        assertThat(linger.waitNanos(NOW + 3 * LATENCY / 2)).isZero();
        assertThat(linger.waitNanos(NOW + 100 * LATENCY)).isZero();
    }

    @Test
    void firstEntryIsNotDelayed() {
        assertThat(new AdaptiveLinger().waitNanos(NOW)).isZero();
        assertThat(new AdaptiveLinger().waitNanos(-NOW))
                .as("the clock may begin below zero")
                .isZero();
    }

    @Test
    void backsOffExponentiallyAfterEmptyWaits() {
        assertThat(linger.waitNanos(NOW + LATENCY)).isPositive();
        linger.onWaited(0);
        assertThat(skippedWaits()).isEqualTo(AdaptiveLinger.SKIPS_MIN);
        linger.onWaited(0);
        assertThat(skippedWaits()).isEqualTo(2 * AdaptiveLinger.SKIPS_MIN);

        linger.onWaited(1);
        assertThat(skippedWaits()).isZero();
        linger.onWaited(0);
        assertThat(skippedWaits()).isEqualTo(AdaptiveLinger.SKIPS_MIN);
    }

    @Test
    void backoffIsCapped() {
        for (int wait = 0; wait < 100; wait++) {
            linger.onWaited(0);
        }
        assertThat(skippedWaits()).isEqualTo(AdaptiveLinger.SKIPS_MAX);
    }

    @Test
    void stallDoesNotSlowLaterBatches() {
        LongStream.range(0, 100).forEach(entry -> linger.onApplied(1_000_000_000));
        assertThat(linger.waitNanos(NOW)).isLessThanOrEqualTo(3 * AdaptiveLinger.LATENCY_NANOS_MAX / 2);
    }

    /** Returns the number of batches that skip the delay before the next one waits. */
    private int skippedWaits() {
        int entries = 0;
        while (linger.waitNanos(NOW + LATENCY) == 0) {
            entries++;
        }
        return entries;
    }
}
