package io.peerlink.server.edge.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.AddressRange;
import io.peerlink.server.config.ServerConfig.Connections;
import io.peerlink.server.edge.ConnectionCloseReason;
import io.peerlink.server.edge.session.EdgeFixture.HandClock;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** By default, an address may have four connections, of which two may be unattached. */
final class ConnectionLimiterTest {
    private final HandClock clock = new HandClock();
    private final ConnectionLimiter counts = new ConnectionLimiter(limits(4, 2, 0), clock);

    private static Connections limits(int perAddress, int unattached, int newPerSecond, String... proxies) {
        Duration second = Duration.ofSeconds(1);
        return new Connections(
                perAddress,
                unattached,
                Math.max(5, perAddress),
                6,
                newPerSecond,
                1,
                1,
                0,
                0,
                1_024,
                second,
                second,
                second,
                second,
                Stream.of(proxies)
                        .map(text -> AddressRange.parse(text).orElseThrow())
                        .toList(),
                true);
    }

    private static boolean admits(ConnectionLimiter by, InetSocketAddress remote) {
        return by.admit(remote, () -> {}).isEmpty();
    }

    @Test
    void aProxiedConnectionCountsTowardsItsClientsAddress() {
        ConnectionLimiter limiter = new ConnectionLimiter(limits(2, 1, 0, "10.0.0.1"), clock);
        InetSocketAddress client = from("192.0.2.7", 1);
        for (int port = 1; port <= 3; port++) {
            assertThat(admits(limiter, from("10.0.0.1", port))).isTrue();
        }

        assertThat(limiter.readmit(from("10.0.0.1", 1), client, () -> {})).isEmpty();
        assertThat(limiter.readmit(from("10.0.0.1", 2), from("192.0.2.7", 2), () -> {}))
                .contains(ConnectionCloseReason.TOO_MANY_UNATTACHED);
        assertThat(limiter.readmit(from("10.0.0.1", 3), from("192.0.2.8", 2), () -> {}))
                .isEmpty();
        assertThat(limiter.clientAddress(from("10.0.0.1", 1))).isEqualTo(client);
        limiter.attached(client, "alice");
        assertThat(limiter.peer(from("10.0.0.1", 1))).contains("alice");

        for (int port = 1; port <= 3; port++) {
            limiter.closed(from("10.0.0.1", port));
        }
        assertThat(limiter.size()).isZero();
        assertThat(limiter.clientAddress(from("10.0.0.1", 1))).isEqualTo(from("10.0.0.1", 1));
    }

    @Test
    void aTrustedProxyIsSubjectOnlyToTheRouterWideLimits() {
        ConnectionLimiter limiter = new ConnectionLimiter(limits(2, 1, 1, "10.0.0.0/30"), clock);
        assertThat(admits(limiter, from("10.0.0.4", 1))).isTrue();
        assertThat(admits(limiter, from("10.0.0.4", 2))).as("outside the range").isFalse();

        for (int port = 1; port <= 4; port++) {
            assertThat(admits(limiter, from("10.0.0.3", port))).isTrue();
        }
        assertThat(limiter.admit(from("10.0.0.3", 5), () -> {})).contains(ConnectionCloseReason.UNATTACHED);
    }

    @Test
    void aReusedProxyConnectionCountsOnlyForItsCurrentClient() {
        ConnectionLimiter limiter = new ConnectionLimiter(limits(1, 1, 0, "10.0.0.1"), clock);
        InetSocketAddress first = from("10.0.0.1", 1);
        InetSocketAddress second = from("10.0.0.1", 2);
        assertThat(admits(limiter, first) && admits(limiter, second)).isTrue();

        assertThat(limiter.readmit(first, from("192.0.2.1", 1), () -> {})).isEmpty();
        assertThat(limiter.readmit(second, from("192.0.2.1", 2), () -> {})).contains(ConnectionCloseReason.TOO_MANY);
        assertThat(limiter.readmit(first, from("192.0.2.2", 1), () -> {})).isEmpty();
        assertThat(limiter.readmit(second, from("192.0.2.1", 2), () -> {})).isEmpty();

        limiter.closed(first);
        limiter.closed(second);
        assertThat(limiter.size()).isZero();
    }

    @Test
    void limitsUnattachedConnectionsPerAddress() {
        assertThat(admits(counts, from("10.0.0.1", 1))).isTrue();
        assertThat(admits(counts, from("10.0.0.1", 2))).isTrue();
        assertThat(admits(counts, from("10.0.0.1", 3))).isFalse();
        assertThat(admits(counts, from("10.0.0.2", 3))).as("another address").isTrue();
        assertThat(counts.size()).isEqualTo(3);
    }

    @Test
    void countsIpv6PrefixAsOneAddress() {
        assertThat(admits(counts, from("2001:db8::1", 1))).isTrue();
        assertThat(admits(counts, from("2001:db8::2", 1))).isTrue();
        assertThat(admits(counts, from("2001:db8::ffff:1", 1))).isFalse();
        assertThat(admits(counts, from("2001:db8:0:1::1", 1)))
                .as("another network")
                .isTrue();
    }

    @Test
    void connectionBelongsToFirstAttachedPeer() {
        counts.admit(from("10.0.0.1", 1), () -> {});
        assertThat(counts.peer(from("10.0.0.1", 1))).isEmpty();

        counts.attached(from("10.0.0.1", 1), "alice");
        counts.attached(from("10.0.0.1", 1), "bob");
        assertThat(counts.peer(from("10.0.0.1", 1))).contains("alice");

        counts.closed(from("10.0.0.1", 1));
        assertThat(counts.peer(from("10.0.0.1", 1))).isEmpty();
    }

    @Test
    void attachingFreesAnUnattachedSlot() {
        counts.admit(from("10.0.0.1", 1), () -> {});
        counts.admit(from("10.0.0.1", 2), () -> {});
        counts.attached(from("10.0.0.1", 1), "alice");
        counts.attached(from("10.0.0.1", 1), "alice");
        assertThat(admits(counts, from("10.0.0.1", 3))).isTrue();
        assertThat(admits(counts, from("10.0.0.1", 4))).isFalse();
    }

    @Test
    void limitsTotalConnectionsPerAddress() {
        for (int port = 1; port <= 4; port++) {
            assertThat(admits(counts, from("10.0.0.1", port))).isTrue();
            counts.attached(from("10.0.0.1", port), "alice");
        }
        assertThat(counts.admit(from("10.0.0.1", 5), () -> {})).contains(ConnectionCloseReason.TOO_MANY);

        counts.closed(from("10.0.0.1", 2));
        assertThat(admits(counts, from("10.0.0.1", 5))).isTrue();
    }

    @Test
    void ignoresAttachAfterClose() {
        counts.admit(from("10.0.0.1", 1), () -> {});
        counts.attached(from("10.0.0.1", 1), "alice");
        counts.closed(from("10.0.0.1", 1));
        counts.attached(from("10.0.0.1", 1), "alice");
        assertThat(counts.size()).isZero();
        counts.admit(from("10.0.0.1", 1), () -> {});
        counts.admit(from("10.0.0.1", 2), () -> {});
        assertThat(admits(counts, from("10.0.0.1", 3)))
                .as("the late attach is ignored")
                .isFalse();
    }

    @Test
    void limitsRateOfNewConnectionsPerAddress() {
        ConnectionLimiter rateLimited = new ConnectionLimiter(limits(100, 100, 1), clock);
        for (int port = 1; port <= 10; port++) {
            assertThat(admits(rateLimited, from("10.0.0.1", port))).isTrue();
            rateLimited.closed(from("10.0.0.1", port));
        }
        assertThat(rateLimited.admit(from("10.0.0.1", 11), () -> {})).contains(ConnectionCloseReason.TOO_FAST);
        assertThat(admits(rateLimited, from("10.0.0.2", 11)))
                .as("another address")
                .isTrue();
        assertThat(rateLimited.size()).as("refused connections are not tracked").isEqualTo(1);

        clock.advance(Duration.ofSeconds(1));
        assertThat(admits(rateLimited, from("10.0.0.1", 12))).isTrue();
        assertThat(rateLimited.admit(from("10.0.0.1", 13), () -> {})).contains(ConnectionCloseReason.TOO_FAST);
    }

    @Test
    void misbehavingConnectionPenalizesItsAddress() {
        ConnectionLimiter penalizing = new ConnectionLimiter(limits(100, 100, 4), clock);
        for (int port = 1; port <= 10; port++) {
            assertThat(admits(penalizing, from("10.0.0.1", port))).isTrue();
        }
        for (int port = 1; port <= 10; port++) {
            penalizing.misbehaved(from("10.0.0.1", port));
            penalizing.closed(from("10.0.0.1", port));
        }
        assertThat(admits(penalizing, from("10.0.0.1", 11)))
                .as("30 - 10 * 2 were left")
                .isTrue();

        // The penalty is capped at ten seconds, regardless of how many connections misbehave.
        for (int port = 1; port <= 100; port++) {
            penalizing.misbehaved(from("10.0.0.1", port));
        }
        assertThat(admits(penalizing, from("10.0.0.2", 1)))
                .as("another address")
                .isTrue();
        clock.advance(Duration.ofSeconds(10));
        assertThat(penalizing.admit(from("10.0.0.1", 12), () -> {})).contains(ConnectionCloseReason.TOO_FAST);
        clock.advance(Duration.ofMillis(250));
        assertThat(admits(penalizing, from("10.0.0.1", 12))).isTrue();
    }

    @Test
    void evictsOldestUnattachedConnectionAtGlobalLimit() {
        List<Integer> evicted = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            int number = i;
            counts.admit(from("10.0.0." + i, 1), () -> evicted.add(number));
        }
        counts.attached(from("10.0.0.1", 1), "alice");
        counts.closed(from("10.0.0.2", 1));
        admits(counts, from("10.0.0.6", 1));
        admits(counts, from("10.0.0.7", 1));
        assertThat(evicted).isEmpty();

        assertThat(counts.admit(from("10.0.0.8", 1), () -> {}))
                .as("no connection is evicted during its grace period")
                .contains(ConnectionCloseReason.UNATTACHED);
        clock.advance(Duration.ofSeconds(4));
        assertThat(admits(counts, from("10.0.0.8", 1))).isTrue();
        assertThat(evicted).containsExactly(3);
        assertThat(admits(counts, from("10.0.0.9", 1))).isTrue();
        assertThat(evicted).containsExactly(3, 4);
    }

    @Test
    void eachAddressKeepsReserveWhenGlobalRateIsExhausted() {
        for (int i = 0; i < 6 + 10; i++) {
            connectAndClose("10.0.0.1");
        }
        assertThat(counts.admit(from("10.0.0.1", 1), () -> {})).contains(ConnectionCloseReason.UNATTACHED_TOO_FAST);
        assertThat(admits(counts, from("10.0.0.2", 1))).as("another address").isTrue();

        clock.advance(Duration.ofSeconds(10));
        for (int i = 0; i < 1 + 10; i++) {
            connectAndClose("10.0.0.1");
        }
        assertThat(counts.admit(from("10.0.0.1", 1), () -> {})).contains(ConnectionCloseReason.UNATTACHED_TOO_FAST);
    }

    @Test
    void attachedConnectionsDoNotConsumeUnattachedRate() {
        for (int i = 0; i < 100; i++) {
            assertThat(admits(counts, from("10.0.0.1", 1))).isTrue();
            counts.attached(from("10.0.0.1", 1), "alice");
            counts.closed(from("10.0.0.1", 1));
        }
    }

    private void connectAndClose(String address) {
        assertThat(admits(counts, from(address, 1))).isTrue();
        counts.closed(from(address, 1));
    }

    @Test
    void reportsTooManyUnattachedAsReason() {
        counts.admit(from("10.0.0.1", 1), () -> {});
        counts.admit(from("10.0.0.1", 2), () -> {});
        assertThat(counts.admit(from("10.0.0.1", 3), () -> {})).contains(ConnectionCloseReason.TOO_MANY_UNATTACHED);
    }

    private static InetSocketAddress from(String address, int port) {
        return new InetSocketAddress(address, port);
    }
}
