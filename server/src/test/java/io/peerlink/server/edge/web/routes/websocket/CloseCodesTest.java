package io.peerlink.server.edge.web.routes.websocket;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Classifies the failures that Vert.x really reports. */
final class CloseCodesTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final String UPGRADE = """
            GET / HTTP/1.1\r
            Host: localhost\r
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            \r
            """;

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void aResetIsNoViolationAndClosesTheSocket() throws Exception {
        try (Socket client = connect()) {
            client.setSoLinger(true, 0);
        }
        assertLost();
    }

    @Test
    void anEndWithoutACloseFrameIsNoViolationAndClosesTheSocket() throws Exception {
        try (Socket client = connect()) {
            client.shutdownOutput();
            assertLost();
        }
    }

    @Test
    void anUnmaskedFrameIsAViolation() throws Exception {
        try (Socket client = connect()) {
            client.getOutputStream().write(new byte[] {(byte) 0x81, 1, 'x'});

            assertThat(CloseCodes.ofFailure(firstFailure())).contains(WebSocketCloseStatus.PROTOCOL_ERROR);
        }
    }

    private void assertLost() throws Exception {
        assertThat(CloseCodes.ofFailure(firstFailure())).isEmpty();
        closed.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(failures).allMatch(failure -> CloseCodes.ofFailure(failure).isEmpty());
    }

    private Throwable firstFailure() throws InterruptedException {
        Throwable failure = failures.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        return Objects.requireNonNull(failure, "the socket reported no failure");
    }

    private Socket connect() throws Exception {
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.toWebSocket().onSuccess(socket -> {
                    socket.exceptionHandler(failures::add).closeHandler(closed::complete);
                    opened.complete(null);
                }))
                .listen(0, HOST.getHostAddress())
                .await()
                .actualPort();
        Socket client = new Socket(HOST, port);
        client.getOutputStream().write(UPGRADE.getBytes(US_ASCII));
        opened.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        return client;
    }
}
