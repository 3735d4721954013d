package io.peerlink.integration.security;

import static io.peerlink.integration.support.RawHttp2.CONTINUATION;
import static io.peerlink.integration.support.RawHttp2.DATA;
import static io.peerlink.integration.support.RawHttp2.END_HEADERS;
import static io.peerlink.integration.support.RawHttp2.END_STREAM;
import static io.peerlink.integration.support.RawHttp2.HEADERS;
import static io.peerlink.integration.support.RawHttp2.PING;
import static io.peerlink.integration.support.RawHttp2.PRIORITY;
import static io.peerlink.integration.support.RawHttp2.REFUSED_STREAM;
import static io.peerlink.integration.support.RawHttp2.RST_STREAM;
import static io.peerlink.integration.support.RawHttp2.SETTINGS;
import static io.peerlink.integration.support.RawHttp2.WINDOW_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.HonestPair;
import io.peerlink.integration.support.RawHttp2;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.protocol.v1.Challenge;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The router closes connections that abuse HTTP/2. A well-behaved pair keeps its connections, and the abuse does not flood the log. */
@Tag("extended")
@RouterProcesses(1)
final class Http2AbuseIT {
    private static final String SESSION = "/peerlink.v1.Router/Session";
    private static final int CALLS = 20;
    private static final int RESETS = 50;
    private static final int CANCEL = 8;
    private static final long LOG_LINES_MAX = 20;
    private static final int MANY = 300_000;
    private static final int PADDED = 8;
    private static final int ACK = 1;
    /** About 900 KB of pings. Their unread responses would cost the router 25 MB. */
    private static final int UNREAD_PINGS = 50_000;

    /** RFC 9113, section 6.5.2. */
    private static final int HEADER_TABLE_SIZE = 1;

    private static final int INITIAL_WINDOW_SIZE = 4;
    /** RFC 7541, section 6.1: the index of the newest entry in the dynamic table. */
    private static final int NEWEST_IN_TABLE = 0x80 | 62;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .with("connections { handshake-timeout = 1s, idle = 2s }")
            .with("connections { control-frames-per-second = 200, half-request-bytes = 16 MiB }")
            .with("connections { calls = " + CALLS + ", resets-per-minute = " + RESETS + " }");

    private static HonestPair honest = HonestPair.none();
    private long logLines;

    @BeforeAll
    static void attachHonestPeers() {
        honest = HonestPair.attach(CLUSTER);
    }

    @BeforeEach
    void readLog() throws IOException {
        logLines = linesInLog();
    }

    @AfterEach
    void assertOtherPeersUnaffected() throws IOException {
        honest.assertTalk();
        assertThat(linesInLog() - logLines).as("lines in the log").isLessThan(LOG_LINES_MAX);
    }

    @AfterAll
    static void detach() {
        honest.close();
    }

    private static long linesInLog() throws IOException {
        return Files.readAllLines(CLUSTER.leader().log()).size();
    }

    private static RawHttp2 open() throws IOException {
        return RawHttp2.open(CLUSTER.leader().clientAddress());
    }

    private static double closed(String reason) {
        return Scrape.of(CLUSTER.leader()).value("peerlink_connections_refused_total{reason=\"" + reason + "\"}");
    }

    private static double refused(String reason) {
        return Scrape.of(CLUSTER.leader()).value("peerlink_calls_refused_total{reason=\"" + reason + "\"}");
    }

    @Test
    void rapidResetFloodClosesTheConnection() throws IOException {
        double before = closed("resets");
        for (int attempt = 0; attempt < 20; attempt++) {
            try (RawHttp2 connection = open()) {
                boolean going = true;
                for (int i = 0; i < 2 * RESETS && going; i++) {
                    going = connection.sends(1, HEADERS, END_HEADERS, 2 * i + 1, RawHttp2.callHeaders(SESSION))
                            && connection.sends(
                                    1,
                                    RST_STREAM,
                                    0,
                                    2 * i + 1,
                                    ByteBuffer.allocate(4).putInt(CANCEL).array());
                }
                connection.assertClosedWithError();
            }
        }
        assertThat(closed("resets") - before).isEqualTo(20);
    }

    @Test
    void provokedResetFloodClosesTheConnection() throws IOException {
        double before = closed("resets");
        for (int attempt = 0; attempt < 20; attempt++) {
            try (RawHttp2 connection = open()) {
                boolean going = true;
                for (int i = 0; i < 2 * RESETS && going; i++) {
                    going = connection.sends(1, HEADERS, END_HEADERS, 2 * i + 1, RawHttp2.callHeaders(SESSION))
                            // An increment of 0 is a stream error, which the router must answer with a reset.
                            && connection.sends(1, WINDOW_UPDATE, 0, 2 * i + 1, new byte[4]);
                }
                connection.assertClosedWithError();
            }
        }
        assertThat(closed("resets") - before).isEqualTo(20);
    }

    @Test
    void pingFloodClosesTheConnection() throws IOException {
        double before = closed("pings");
        try (RawHttp2 connection = open()) {
            connection.sends(100, PING, 0, 0, new byte[8]);
            connection.assertClosedWithError();
        }
        assertThat(closed("pings") - before).isOne();
    }

    @Test
    void settingsFloodClosesTheConnection() throws IOException {
        try (RawHttp2 connection = open()) {
            connection.assertClosedByFlood(MANY, SETTINGS, 0, 0, new byte[0]);
        }
    }

    @Test
    void controlFrameFloodClosesTheConnection() throws IOException {
        assertThatAFloodIsCutOff(DATA, 0, 1, new byte[0]);
        assertThatAFloodIsCutOff(DATA, PADDED, 1, new byte[1]);
        assertThatAFloodIsCutOff(DATA, 0, 1, new byte[1]);
        assertThatAFloodIsCutOff(SETTINGS, 0, 0, RawHttp2.setting(INITIAL_WINDOW_SIZE, 65_535));
        assertThatAFloodIsCutOff(PRIORITY, 0, 3, new byte[] {0, 0, 0, 1, 7});
        assertThatAFloodIsCutOff(
                WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(1).array());
        assertThatAFloodIsCutOff(77, 0, 0, new byte[1]);
        // Only the first reset ends the call. gRPC does not count the later resets against its own limit.
        assertThatAFloodIsCutOff(RST_STREAM, 0, 1, new byte[] {0, 0, 0, 8});
        assertThat(closed("control_frames")).isGreaterThanOrEqualTo(8);
    }

    private static void assertThatAFloodIsCutOff(int type, int flags, int stream, byte[] payload) throws IOException {
        try (RawHttp2 connection = open()) {
            connection.send(HEADERS, END_HEADERS, 1, RawHttp2.callHeaders(SESSION));
            connection.assertClosedByFlood(MANY, type, flags, stream, payload);
        }
    }

    @Test
    void incompleteRequestsEvictTheOldestUnauthenticatedConnection() throws IOException {
        assertOldestUnauthenticatedIsClosed(CALLS * 8 * 1024, startOfARequest(3_000));
    }

    /** Each request is complete, so the router holds no request bytes, only the call's own state. */
    @Test
    void stalledCallsEvictTheOldestUnauthenticatedConnection() throws IOException {
        assertOldestUnauthenticatedIsClosed((CALLS - 1) * 4 * 1024, message(Frames.hello("nobody")));
    }

    /**
     * Fills more than an eighth of the memory limit from unauthenticated connections. It uses few of them, because each one that the router
     * closes reduces the address's connection allowance.
     */
    private static void assertOldestUnauthenticatedIsClosed(int bytesOfEach, byte[] dataOfACall) throws IOException {
        int connections = (2 << 20) / bytesOfEach;
        double before = closed("half_requests");
        List<RawHttp2> open = new ArrayList<>();
        try {
            for (int i = 0; i <= connections; i++) {
                RawHttp2 connection = open();
                open.add(connection);
                for (int call = 0; call < CALLS; call++) {
                    connection.send(HEADERS, END_HEADERS, 2 * call + 1, RawHttp2.callHeaders(SESSION));
                    connection.send(DATA, 0, 2 * call + 1, dataOfACall);
                }
                if (i == 0) {
                    // Otherwise another event loop may process the second connection first. After two round trips, the
                    // router has counted
                    // the earlier bytes.
                    awaitRoundTrip(connection);
                    awaitRoundTrip(connection);
                }
            }
            open.get(0).assertClosed();
            awaitRoundTrip(open.get(connections));
        } finally {
            for (RawHttp2 connection : open) {
                connection.close();
            }
        }
        assertThat(closed("half_requests") - before).isBetween(1.0, (double) connections);
    }

    private static void awaitRoundTrip(RawHttp2 connection) throws IOException {
        connection.send(PING, 0, 0, new byte[8]);
        assertThat(connection.await(frame -> frame.type() == PING).flags()).isEqualTo(ACK);
    }

    @Test
    void clientThatNeverReadsResponsesIsBounded() throws IOException {
        Identity deaf = Identity.generate("abuse-deaf");
        try (RawHttp2 connection = open()) {
            // After this ACK, the router's own window size applies.
            connection.send(SETTINGS, ACK, 0, new byte[0]);
            connection.send(HEADERS, END_HEADERS, 1, RawHttp2.callHeaders(SESSION));
            connection.send(DATA, 0, 1, message(Frames.hello(deaf.name())));
            Challenge challenge = answer(connection).getChallenge();
            connection.send(DATA, 0, 1, message(Frames.frame(Frames.attach(deaf, challenge))));
            assertThat(answer(connection).hasAttached()).isTrue();

            double before = closed("half_requests");
            // These fit into the 1 MiB window, and are large enough not to count as empty frames.
            byte[] ping = message(Frames.ping(-1));
            connection.sends(UNREAD_PINGS, DATA, 0, 1, ping);

            connection.assertClosed();
            assertThat(closed("half_requests") - before).isOne();
        }
    }

    private static byte[] message(ClientFrame frame) {
        byte[] bytes = frame.toByteArray();
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) 0)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static RouterFrame answer(RawHttp2 connection) throws IOException {
        byte[] data = connection.await(frame -> frame.type() == DATA).payload();
        return RouterFrame.parseFrom(ByteString.copyFrom(data, 5, data.length - 5));
    }

    /** Returns the start of a request that announces 2 MiB. */
    private static byte[] startOfARequest(int bytes) {
        return ByteBuffer.allocate(bytes).put((byte) 0).putInt(2 << 20).array();
    }

    @Test
    void clientCannotGrowTheHeaderTable() throws IOException {
        String path = "/no.such/" + "Call".repeat(20);
        try (RawHttp2 connection = open()) {
            connection.send(SETTINGS, 0, 0, RawHttp2.setting(HEADER_TABLE_SIZE, Integer.MAX_VALUE));
            for (int stream = 1; stream <= 3; stream += 2) {
                connection.send(HEADERS, END_HEADERS | END_STREAM, stream, RawHttp2.callHeaders(path));
                int answered = stream;
                RawHttp2.Frame answer = connection.await(frame -> frame.stream() == answered);
                assertThat(new String(answer.payload(), StandardCharsets.ISO_8859_1))
                        .as("literally, and not as a reference into the table")
                        .contains(path.substring(1));
            }
        }
    }

    @Test
    void headerCompressionBombIsRejected() throws IOException {
        double before = closed("protocol_error");
        // One field enters the dynamic table, followed by one-byte references to it.
        ByteBuffer block = ByteBuffer.allocate(16_000);
        block.put(RawHttp2.callHeaders(SESSION)).put(RawHttp2.indexed("x", "y".repeat(120)));
        while (block.hasRemaining()) {
            block.put((byte) NEWEST_IN_TABLE);
        }
        try (RawHttp2 connection = open()) {
            connection.send(HEADERS, END_HEADERS, 1, block.array());
            connection.assertClosedWithError();
        }
        assertThat(closed("protocol_error") - before).isOne();
    }

    @Test
    void endlessHeadersCloseTheConnection() throws IOException {
        for (int attempt = 0; attempt < 20; attempt++) {
            try (RawHttp2 connection = open()) {
                connection.send(HEADERS, 0, 1, RawHttp2.callHeaders(SESSION));
                connection.sends(1_000, CONTINUATION, 0, 1, RawHttp2.padding(8_000));
                connection.assertClosedWithError();
            }
        }
    }

    @Test
    void emptyContinuationFloodClosesTheConnection() throws IOException {
        double before = closed("header_pieces");
        try (RawHttp2 connection = open()) {
            connection.send(HEADERS, 0, 1, RawHttp2.callHeaders(SESSION));
            connection.sends(100, CONTINUATION, 0, 1, new byte[0]);
            connection.assertClosedWithError();
        }
        assertThat(closed("header_pieces") - before).isOne();
    }

    @Test
    void callsBeyondTheStreamLimitAreRefused() throws IOException {
        double before = refused("too_many");
        try (RawHttp2 connection = open()) {
            for (int i = 0; i <= CALLS; i++) {
                connection.send(HEADERS, END_HEADERS, 2 * i + 1, RawHttp2.callHeaders(SESSION));
            }
            RawHttp2.Frame refusal = connection.await(frame -> frame.type() == RST_STREAM);
            assertThat(refusal.stream()).isEqualTo(2 * CALLS + 1);
            assertThat(refusal.errorCode()).isEqualTo(REFUSED_STREAM);
        }
        assertThat(refused("too_many") - before).isOne();
    }

    @Test
    void oversizedHeadersAreRejected() throws IOException {
        double before = refused("headers_too_large");
        try (RawHttp2 connection = open()) {
            connection.send(HEADERS, 0, 1, RawHttp2.callHeaders(SESSION));
            connection.send(CONTINUATION, END_HEADERS, 1, RawHttp2.padding(10_000));
            RawHttp2.Frame answer = connection.await(frame -> frame.stream() == 1);
            assertThat(answer.type()).as("an answer, which ends the call").isEqualTo(HEADERS);
            connection.send(HEADERS, END_HEADERS, 3, RawHttp2.callHeaders("/no.such/Call"));
            assertThat(connection.await(frame -> frame.stream() == 3).type())
                    .as("the next call is answered")
                    .isEqualTo(HEADERS);
        }
        assertThat(refused("headers_too_large") - before).isOne();
    }

    @Test
    void silentConnectionsAreClosed() throws IOException {
        double before = closed("handshake_timeout");
        double idle = closed("idle");
        try (RawHttp2 silent = RawHttp2.silent(CLUSTER.leader().clientAddress());
                RawHttp2 settled = open();
                RawHttp2 slow = open()) {
            // The router starts a call only when its headers are complete.
            slow.send(HEADERS, 0, 1, RawHttp2.callHeaders(SESSION));
            silent.assertClosed();
            slow.send(CONTINUATION, 0, 1, RawHttp2.padding(100));
            settled.assertClosed();
            slow.assertClosed();
        }
        assertThat(closed("handshake_timeout") - before).isOne();
        assertThat(closed("idle") - idle).isEqualTo(2);
    }
}
