package io.peerlink.integration.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.RawClients;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.OutcomeRun;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A peer that exceeds a limit gets an error, and other peers are not affected. */
@Tag("parallel")
@Tag("extended")
final class LimitsIT {
    private static final int CONNECTIONS = 60;
    private static final int UNATTACHED = 20;
    private static final int SOCKET_PATIENCE_MS = 20_000;
    private static final int INBOX_BYTES = 4_096;

    @RegisterExtension
    @Order(1)
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .with("limits { sessions-per-peer = 2, groups-per-peer = 2, members-per-group = 2, inbox-messages = 3 }")
            .with("limits { sends-per-second = 200, deliveries-per-second = 20, inbox-bytes = " + INBOX_BYTES + " }")
            .with("connections { per-address = " + CONNECTIONS + ", unattached-per-address = " + UNATTACHED + " }");

    @RegisterExtension
    @Order(2)
    static final RawClients RAW_CLIENTS = RawClients.on(CLUSTER);

    private static RawSession attached(Identity who) {
        RawSession session = RawSession.open(CLUSTER.leader().clientAddress());
        session.attach(who);
        return session;
    }

    @Test
    void sessionsPerPeerAreLimited() {
        Identity busy = Identity.generate("limit-busy");
        try (RawSession first = attached(busy);
                RawSession second = attached(busy);
                RawSession third = RawSession.open(CLUSTER.leader().clientAddress())) {
            third.send(Frames.frame(Frames.attach(busy, third.challenge(busy.name()))))
                    .assertEndsWith(ErrorCode.TOO_MANY_SESSIONS);
            first.assertAlive();
            second.assertAlive();
        }
        assertThat(Scrape.of(CLUSTER.leader()).series())
                .hasEntrySatisfying(
                        "peerlink_streams_ended_total{code=\"TOO_MANY_SESSIONS\"}",
                        ended -> assertThat(ended).isPositive());
        await("ended sessions free their slots").until(() -> {
            try (RawSession again = RawSession.open(CLUSTER.leader().clientAddress())) {
                again.send(Frames.frame(Frames.attach(busy, again.challenge(busy.name()))));
                return again.next().hasAttached();
            }
        });
    }

    @Test
    void groupsAndMembersAreLimited() {
        try (RawSession alice = attached(Identity.generate("limit-alice"));
                RawSession bob = attached(Identity.generate("limit-bob"));
                RawSession carol = attached(Identity.generate("limit-carol"))) {
            alice.outcome(Frames.requests(1, Frames.createGroup("limit-one")));
            alice.outcome(Frames.requests(2, Frames.createGroup("limit-two")));
            alice.assertRefused(Frames.requests(3, Frames.createGroup("limit-three")), ErrorCode.TOO_MANY_GROUPS);
            assertThat(bob.outcome(Frames.requests(1, Frames.joinGroup("limit-one")))
                            .hasDone())
                    .isTrue();
            carol.assertRefused(Frames.requests(1, Frames.joinGroup("limit-one")), ErrorCode.GROUP_FULL);
        }
    }

    @Test
    void inboxMessageLimitRefusesFurtherSends() {
        try (RawSession sender = attached(Identity.generate("limit-sender"))) {
            attached(Identity.generate("limit-away")).close();
            for (int sequence = 1; sequence <= 3; sequence++) {
                assertThat(sender.outcome(Frames.requests(sequence, Frames.send("limit-away", "x")))
                                .hasSent())
                        .isTrue();
            }
            sender.assertRefused(Frames.requests(4, Frames.send("limit-away", "x")), ErrorCode.INBOX_FULL);
        }
    }

    @Test
    void inboxByteLimitRefusesFurtherSends() {
        try (RawSession sender = attached(Identity.generate("limit-large"))) {
            attached(Identity.generate("limit-laden")).close();
            assertThat(sender.outcome(Frames.requests(1, Frames.send("limit-laden", "x".repeat(INBOX_BYTES))))
                            .hasSent())
                    .isTrue();
            sender.assertRefused(Frames.requests(2, Frames.send("limit-laden", "x")), ErrorCode.INBOX_BYTES_FULL);
        }
    }

    @Test
    void sendRateLimitRefusesWithoutEndingTheStream() {
        try (RawSession hasty = attached(Identity.generate("limit-hasty"))) {
            attached(Identity.generate("limit-sink")).close();
            // The first frame is accepted although it holds five seconds' worth of sends. The second finds the token
            // bucket in debt.
            send(hasty, 1, 1_000);
            send(hasty, 1_001, 10);
            List<OutcomeRun> runs = hasty.outcomes(1_010);
            OutcomeRun last = runs.get(runs.size() - 1);
            assertThat(last.getRefused().getCode()).isEqualTo(ErrorCode.RATE_LIMITED);
            assertThat(last.getRefused().getRetryable()).isTrue();
            hasty.assertAlive();
        }
    }

    @Test
    void deliveryRateLimitRefusesWithoutEndingTheStream() {
        try (RawSession loud = attached(Identity.generate("limit-loud"))) {
            loud.outcome(Frames.requests(1, Frames.createGroup("limit-crowd")));
            try (RawSession member = attached(Identity.generate("limit-member"))) {
                member.outcome(Frames.requests(1, Frames.joinGroup("limit-crowd")));
            }
            // These sends are within the send rate, but cause four seconds' worth of deliveries.
            loud.send(Frames.requests(2, 1, Collections.nCopies(100, Frames.send("limit-crowd", "x"))));
            loud.outcomes(100);
            loud.assertRefused(Frames.requests(102, Frames.send("limit-crowd", "x")), ErrorCode.FANOUT_LIMITED);
            loud.assertAlive();
        }
    }

    @Test
    void excessUnauthenticatedConnectionsAreClosedImmediately() throws Exception {
        List<Socket> unauthenticated = new ArrayList<>();
        try {
            for (int i = 0; i < UNATTACHED + 10; i++) {
                unauthenticated.add(connect());
            }
            await("connections beyond the limit are closed")
                    .until(() ->
                            unauthenticated.stream().filter(LimitsIT::isClosed).count() >= 10);
            RAW_CLIENTS.assertHonestPairHearsEachOther();
            assertThat(Scrape.of(CLUSTER.routers().get(0)).sum("peerlink_connections_refused_total"))
                    .isGreaterThanOrEqualTo(10);
        } finally {
            for (Socket connection : unauthenticated) {
                connection.close();
            }
        }
        await("and there is room again").until(() -> {
            try (Socket again = connect()) {
                return !isClosed(again);
            }
        });
    }

    private static void send(RawSession from, long first, int count) {
        from.send(Frames.requests(first, 1, Collections.nCopies(count, Frames.send("limit-sink", "x"))));
    }

    private static Socket connect() throws IOException {
        // Do not query for the leader, because that would also use a connection.
        String address = CLUSTER.routers().get(0).clientAddress();
        int colon = address.lastIndexOf(':');
        Socket socket = new Socket();
        socket.connect(
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                SOCKET_PATIENCE_MS);
        socket.setSoTimeout(100);
        return socket;
    }

    /** The router sends its SETTINGS only after the client's preface, so a read timeout means that the connection is open. */
    private static boolean isClosed(Socket socket) {
        try {
            int read = socket.getInputStream().read();
            while (read >= 0) {
                read = socket.getInputStream().read();
            }
            return true;
        } catch (java.net.SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
