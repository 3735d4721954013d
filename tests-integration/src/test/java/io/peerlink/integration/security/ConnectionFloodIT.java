package io.peerlink.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.RawClients;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.ServerCertificate;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.RouterFrame;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The router rejects clients that connect, handshake or register too fast, or that stall. A well-behaved pair is not affected, and
 * registered peers can still attach. The abusive clients use separate source addresses.
 */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class ConnectionFloodIT {
    private static final String HASTY = "127.0.0.2";
    private static final String STALLING = "127.0.0.3";
    private static final String NOISY = "127.0.0.4";
    /** The burst of the connection rate limit, which is ten seconds' worth. */
    private static final int CONNECTIONS_AT_ONCE = 200;

    private static final int UNAUTHENTICATED_MAX = 100;
    private static final int NAMES_AT_ONCE = 10;
    private static final int SESSIONS_AT_ONCE = 20;
    private static final int STALLED = 50;
    private static final int FLOODS = 1_000;
    /** Shorter than Netty's own handshake timeout of 10 s. */
    private static final int SOCKET_PATIENCE_MS = 6_000;

    private static final long LOG_LINES_MAX = 20;

    @RegisterExtension
    @Order(1)
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withTls()
            .with("connections { new-per-second = " + CONNECTIONS_AT_ONCE / 10 + ", handshake-timeout = 1s }")
            .with("connections.unattached = " + UNAUTHENTICATED_MAX)
            .with("limits.registrations-per-second = " + NAMES_AT_ONCE / 10)
            .with("limits.sessions-per-second = " + SESSIONS_AT_ONCE / 10);

    @RegisterExtension
    @Order(2)
    static final RawClients RAW_CLIENTS = RawClients.on(CLUSTER);

    private static Socket connect(String from) throws IOException {
        String address = CLUSTER.routers().get(0).clientAddress();
        int colon = address.lastIndexOf(':');
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(from, 0));
        socket.setSoTimeout(SOCKET_PATIENCE_MS);
        socket.connect(
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                SOCKET_PATIENCE_MS);
        return socket;
    }

    /** Reads until the router closes the connection or the read times out. */
    private static boolean isClosed(Socket socket) {
        try {
            int read = socket.getInputStream().read();
            while (read >= 0) {
                read = socket.getInputStream().read();
            }
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    private static boolean shakesHands(Socket socket) throws GeneralSecurityException {
        SSLSocketFactory factory = ServerCertificate.trustingAll();
        try (SSLSocket secured = (SSLSocket) factory.createSocket(socket, "router", socket.getPort(), true)) {
            secured.startHandshake();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static double rejectedCount() {
        return rejectedCount("too_fast");
    }

    private static double rejectedCount(String reason) {
        return Scrape.of(CLUSTER.leader()).value("peerlink_connections_refused_total{reason=\"" + reason + "\"}");
    }

    @Test
    void connectionsThatAreMadeTooFastAreClosedAtOnce() throws Exception {
        double before = rejectedCount();
        // Use small batches. A router that has not yet noticed the closed connections would otherwise count them
        // against its limit.
        await().untilAsserted(() -> {
            for (int i = 0; i < UNAUTHENTICATED_MAX / 2; i++) {
                connect(HASTY).close();
            }
            assertThat(rejectedCount() - before).isGreaterThan(CONNECTIONS_AT_ONCE);
        });
        RAW_CLIENTS.assertHonestPairWorks();
        await("there is room again").until(() -> shakesHands(connect(HASTY)));
    }

    @Test
    void idleConnectionsFromManyAddressesDoNotLockOutNewPeers() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 1; i <= 2 * UNAUTHENTICATED_MAX; i++) {
                silent.add(connect("127.0.1." + i));
            }
            await().untilAsserted(
                            () -> assertThat(rejectedCount("unattached")).isGreaterThanOrEqualTo(UNAUTHENTICATED_MAX));
            // Other tests may have used up the registration rate, in which case the SDK retries.
            try (TestPeer late = CLUSTER.peer("newcomers-among-many")) {
                late.sent("newcomers-among-many");
            }
            RAW_CLIENTS.assertHonestPairWorks();
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void stalledHandshakesAreClosed() throws Exception {
        double before = rejectedCount();
        long lines = linesInLog();
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < STALLED; i++) {
                Socket socket = connect(STALLING);
                stalled.add(socket);
                // An incomplete handshake record that announces 512 bytes.
                socket.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1, 0, 1, (byte) 0xfc, 3, 3});
            }
            RAW_CLIENTS.assertHonestPairWorks();
            assertThat(stalled).allMatch(ConnectionFloodIT::isClosed);
            assertThat(rejectedCount()).as("not at once").isEqualTo(before);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
        assertThat(linesInLog() - lines).as("lines in the log").isLessThan(LOG_LINES_MAX);
    }

    @Test
    void controlFrameFloodIsDetectedOverTls() throws Exception {
        SSLSocketFactory factory = ServerCertificate.trustingAll();
        Socket socket = connect(NOISY);
        try (SSLSocket secured = (SSLSocket) factory.createSocket(socket, "router", socket.getPort(), true)) {
            SSLParameters parameters = secured.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            secured.setSSLParameters(parameters);
            OutputStream out = secured.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            out.write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});
            // PRIORITY frames for stream 1.
            byte[] flood = new byte[14 * 1_000];
            for (int at = 0; at < flood.length; at += 14) {
                flood[at + 2] = 5;
                flood[at + 3] = 2;
                flood[at + 8] = 1;
                flood[at + 12] = 3;
            }
            assertThatThrownBy(() -> {
                        for (int i = 0; i < FLOODS; i++) {
                            out.write(flood);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
        assertThat(Scrape.of(CLUSTER.leader()).value("peerlink_connections_refused_total{reason=\"control_frames\"}"))
                .isPositive();
    }

    @Test
    void registrationRateLimitDoesNotAffectRegisteredPeers() throws Exception {
        Identity known = Identity.generate("newcomers-known");
        assertThat(attach(known).hasAttached()).isTrue();

        int registered = 0;
        RouterFrame answer = attach(Identity.generate("newcomers-0"));
        while (answer.hasAttached() && registered < 10 * NAMES_AT_ONCE) {
            registered++;
            answer = attach(Identity.generate("newcomers-" + registered));
        }

        Error refusal = answer.getError();
        assertThat(refusal.getCode()).isEqualTo(ErrorCode.RATE_LIMITED);
        assertThat(refusal.getRetryable()).isTrue();
        assertThat(attach(known).hasAttached()).as("known").isTrue();
        // The SDK retries automatically.
        try (TestPeer late = CLUSTER.peer("newcomers-late")) {
            late.sent("newcomers-late");
            assertThat(late.troubles()).isEmpty();
        }
    }

    @Test
    void sessionsBeyondTheRateAreRefusedBeforeTheLog() throws Exception {
        Identity hasty = Identity.generate("newcomers-hasty");
        int attached = 0;
        RouterFrame answer = attach(hasty);
        while (answer.hasAttached() && attached < 10 * SESSIONS_AT_ONCE) {
            attached++;
            answer = attach(hasty);
        }

        assertThat(answer.getError().getCode()).isEqualTo(ErrorCode.RATE_LIMITED);
        assertThat(answer.getError().getRetryable()).isTrue();
        assertThat(attached).isGreaterThanOrEqualTo(SESSIONS_AT_ONCE);
        assertThat(Scrape.of(CLUSTER.leader()).value("peerlink_attaches_limited_total{reason=\"sessions\"}"))
                .isPositive();
        RAW_CLIENTS.assertHonestPairWorks();
    }

    private static long linesInLog() throws IOException {
        return Files.readAllLines(CLUSTER.leader().log()).size();
    }

    /** Returns the router's response to Attach. */
    private static RouterFrame attach(Identity who) throws IOException {
        String leader = CLUSTER.leader().clientAddress();
        ChannelCredentials trust = TlsChannelCredentials.newBuilder()
                .trustManager(CLUSTER.authority().toFile())
                .build();
        ByteString shown = ServerCertificate.in(CLUSTER.shown().resolve("router.pem"));
        try (RawSession session = RawSession.open(leader, trust)) {
            session.send(Frames.frame(Frames.attach(who, session.challenge(who.name()), shown)));
            return session.next();
        }
    }
}
