package io.peerlink.server.edge.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.edge.webhook.Destination;
import io.peerlink.server.edge.webhook.PostResult;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Posts to a loopback socket that responds with exact bytes. */
final class WebhookClientTest {
    private static final WebhookClient CLIENT = new WebhookClient();
    private static final String END = "Content-Length: 0\r\nConnection: close\r\n\r\n";

    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    WebhookClientTest() throws IOException {
        server.setSoTimeout((int) PATIENCE.toMillis());
    }

    @AfterEach
    void closeServer() throws IOException {
        server.close();
    }

    @AfterAll
    static void closeClient() {
        CLIENT.close();
    }

    private CompletableFuture<PostResult> post(boolean tls, String host, int bytes) {
        return CLIENT.post(
                new Destination(tls, host, server.getLocalPort(), "/"),
                List.of(server.getInetAddress()),
                Map.of(),
                new byte[bytes],
                PATIENCE);
    }

    /** Responds after the request's headers, and closes the connection without reading the body. */
    private PostResult respond(int bodyBytes, String response) throws IOException {
        CompletableFuture<PostResult> result = post(false, "hooks.invalid", bodyBytes);
        try (Socket socket = server.accept()) {
            socket.setTcpNoDelay(true);
            BufferedReader request =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            assertThat(request.lines().takeWhile(line -> !line.isEmpty())).startsWith("POST / HTTP/1.1");
            socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
        }
        return result.join();
    }

    @Test
    void aResponseMayHaveLargeHeaders() throws IOException {
        assertThat(respond(0, "HTTP/1.1 200 OK\r\nSet-Cookie: " + "x".repeat(30_000) + "\r\n" + END)
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 102, 103, 199})
    void interimResponsesAreSkipped(int status) throws IOException {
        String interim = "HTTP/1.1 " + status + " Wait\r\n\r\n";

        assertThat(respond(0, interim + interim + "HTTP/1.1 200 OK\r\n" + END).status())
                .isEqualTo(200);
    }

    @Test
    void aRefusalCountsAlthoughTheEndpointDidNotReadTheBody() throws IOException {
        assertThat(respond(8 << 20, "HTTP/1.1 413 Too Large\r\n" + END).status())
                .isEqualTo(413);
    }

    @Test
    void aConnectionThatBreaksDuringTheBodyIsAFailure() throws IOException {
        assertThat(respond(8 << 20, "").error()).isEqualTo("the connection was closed");
    }

    @Test
    void retryAfterMayBeADate() throws IOException {
        String soon = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                Instant.now().plusSeconds(600).atOffset(ZoneOffset.UTC));

        assertThat(retryAfter(soon)).isBetween(Duration.ofSeconds(500), Duration.ofSeconds(600));
        assertThat(retryAfter("Thu, 01 Jan 1970 00:00:00 GMT")).isZero();
        assertThat(retryAfter("soon")).isZero();
    }

    private Duration retryAfter(String value) throws IOException {
        return respond(0, "HTTP/1.1 503 Busy\r\nRetry-After: " + value + "\r\n" + END)
                .retryAfter();
    }

    @ParameterizedTest
    @CsvSource({"backend, true", "hooks.invalid, true", "127.0.0.1, false", "back_end, false"})
    void theHandshakeNamesEveryValidHostName(String host, boolean named) throws IOException {
        CompletableFuture<PostResult> result = post(true, host, 0);
        try (Socket socket = server.accept()) {
            DataInputStream record = new DataInputStream(socket.getInputStream());
            record.skipNBytes(3);
            String hello = new String(record.readNBytes(record.readUnsignedShort()), StandardCharsets.ISO_8859_1);

            assertThat(hello.contains(host)).isEqualTo(named);
        }
        assertThat(result.join().status()).isZero();
    }
}
