package io.peerlink.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class NetworkDelayTest {
    private static final long MILLI = 1_000_000;
    private final NetworkDelayEstimator estimator = new NetworkDelayEstimator();

    private void sample(long atMs, long latencyMs) {
        estimator.add((atMs - latencyMs) * MILLI, atMs * MILLI);
    }

    @Test
    void busyRoutersAreNotDistant() {
        for (long ms = 0; ms < 60_000; ms += 500) {
            sample(ms, ms % 9_000 == 0 ? 1 : 200);
            assertThat(estimator.estimate().window()).as("at %d ms", ms).isZero();
        }
    }

    @Test
    void noticesALongerPathWithinTwentySeconds() {
        sample(0, 1);
        for (long ms = 500; ms <= 20_000; ms += 500) {
            sample(ms, 80);
        }
        assertThat(estimator.estimate()).isEqualTo(new NetworkDelay(80 * MILLI));
    }

    @Test
    void windowCoversTheDelayAndIsBounded() {
        for (long ms = 10; ms <= 5_000; ms++) {
            NetworkDelay delay = new NetworkDelay(ms * MILLI);
            assertThat(delay.window()).isLessThanOrEqualTo(NetworkDelay.WINDOW_MAX);
            assertThat(delay.window() * delay.intervalNanos()).isGreaterThan(delay.nanos());
        }
    }
}
