package io.peerlink.benchmarks.rooms;

import com.google.protobuf.ByteString;
import io.peerlink.cli.local.LocalRouter;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** WebSocket sessions that watch channels on one thread, and record the delay of each message. */
final class Watchers implements AutoCloseable {
    private static final String BODIES = "\"bodies\":[\"";
    /** In Base64, this many characters hold the time at the start of a body. */
    private static final int TIME_CHARACTERS = 12;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final WebSocketClient client = vertx.createWebSocketClient(new WebSocketClientOptions()
            .setMaxConnections(10_000)
            .setMaxFrameSize(1 << 20)
            .setMaxMessageSize(1 << 20));
    private volatile Timings delays = new Timings();

    /** @param catchUps how often the router has sent {@code Watching} */
    record Session(WebSocket socket, AtomicInteger catchUps, AtomicLong characters) {}

    /** Returns a body that starts with the current time. */
    static ByteString body(int bytes) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(bytes).putLong(System.nanoTime()).array());
    }

    /** Starts a new record of the delays. */
    Timings record() {
        delays = new Timings();
        return delays;
    }

    Session open(LocalRouter router, String token, String channels) {
        URI address = URI.create("http://" + router.webAddress());
        CompletableFuture<Session> watching = new CompletableFuture<>();
        client.connect(address.getPort(), address.getHost(), "/v1/ws")
                .onFailure(watching::completeExceptionally)
                .onSuccess(socket -> {
                    Session session = new Session(socket, new AtomicInteger(), new AtomicLong());
                    socket.textMessageHandler(frame -> {
                        session.characters().addAndGet(frame.length());
                        if (frame.startsWith("{\"signal\":{\"posted\"")) {
                            recordDelays(frame);
                        } else if (frame.contains("\"watching\"")) {
                            session.catchUps().incrementAndGet();
                            watching.complete(session);
                        }
                    });
                    socket.writeTextMessage("{\"hello\":{\"protocol_version\":1}}");
                    socket.writeTextMessage("{\"attach\":{\"token\":\"" + token + "\"}}");
                    socket.writeTextMessage("{\"watch\":{\"channels\":[\"" + channels.replace(",", "\",\"") + "\"]}}");
                });
        return watching.orTimeout(1, TimeUnit.MINUTES).join();
    }

    private void recordDelays(String frame) {
        long now = System.nanoTime();
        for (int at = frame.indexOf(BODIES); at >= 0; at = frame.indexOf(BODIES, at + 1)) {
            for (String body : frame.substring(at + BODIES.length(), frame.indexOf("\"]", at))
                    .split("\",\"", -1)) {
                delays.addNanos(now
                        - ByteBuffer.wrap(Base64.getDecoder().decode(body.substring(0, TIME_CHARACTERS)))
                                .getLong());
            }
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
