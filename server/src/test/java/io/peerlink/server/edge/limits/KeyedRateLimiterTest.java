package io.peerlink.server.edge.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.edge.session.EdgeFixture.HandClock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limiter allows three per second, with a burst of thirty. */
final class KeyedRateLimiterTest {
    private final HandClock clock = new HandClock();
    private final KeyedRateLimiter<InetAddress> rates = new KeyedRateLimiter<>(3, clock);

    private int taken(InetAddress from, int attempts) {
        return (int)
                IntStream.range(0, attempts).filter(any -> rates.take(from)).count();
    }

    @Test
    void allowsTenSecondBurstThenSteadyRate() throws UnknownHostException {
        InetAddress one = InetAddress.getByName("10.0.0.1");
        assertThat(taken(one, 100)).isEqualTo(30);
        clock.advance(Duration.ofSeconds(2));
        assertThat(taken(one, 100)).isEqualTo(6);
        clock.advance(Duration.ofHours(1));
        assertThat(taken(one, 100))
                .as("tokens do not accumulate beyond the burst")
                .isEqualTo(30);
    }

    @Test
    void eachAddressHasItsOwnBucket() throws UnknownHostException {
        assertThat(taken(InetAddress.getByName("10.0.0.1"), 100)).isEqualTo(30);
        assertThat(taken(InetAddress.getByName("10.0.0.2"), 100)).isEqualTo(30);
    }

    @Test
    void boundsNumberOfTrackedAddresses() throws UnknownHostException {
        KeyedRateLimiter<InetAddress> counted = new KeyedRateLimiter<>(1, clock);
        for (int i = 0; i < 200_000; i++) {
            byte[] address = {10, (byte) (i >> 16), (byte) (i >> 8), (byte) i};
            assertThat(counted.take(InetAddress.getByAddress(address))).isTrue();
        }
        assertThat(counted.size()).isLessThanOrEqualTo(20_000);
    }

    @Test
    void zeroMeansUnlimited() throws UnknownHostException {
        KeyedRateLimiter<InetAddress> unlimited = new KeyedRateLimiter<>(0, clock);
        InetAddress one = InetAddress.getByName("10.0.0.1");
        assertThat(IntStream.range(0, 10_000).allMatch(any -> unlimited.take(one)))
                .isTrue();
        assertThat(unlimited.size()).isZero();
    }
}
