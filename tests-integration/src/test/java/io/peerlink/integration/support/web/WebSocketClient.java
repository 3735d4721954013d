package io.peerlink.integration.support.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.net.http.WebSocket;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A WebSocket that exchanges session frames as JSON. It reads from the socket only inside {@link #next}. */
public final class WebSocketClient implements AutoCloseable, WebSocket.Listener {
    private static final String CLOSED = "{\"closed\":{}}";

    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final StringBuilder partial = new StringBuilder();
    private final WebSocket socket;
    private volatile int closeCode;

    WebSocketClient(WebSocket.Builder builder, URI uri) {
        this.socket = builder.buildAsync(uri, this).join();
    }

    public WebSocket socket() {
        return socket;
    }

    /** The status code of the router's close frame; 0 until it has been read. */
    public int closeCode() {
        return closeCode;
    }

    /** Single quotes stand for double quotes. */
    public void send(String json) {
        socket.sendText(json.replace('\'', '"'), true).join();
    }

    /** The next frame. The end of the connection appears as a frame of the kind {@code closed}. */
    public JsonObject next() {
        socket.request(1);
        try {
            String message = messages.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            return JsonParser.parseString(Objects.requireNonNull(message, "no frame arrived"))
                    .getAsJsonObject();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Asserts the kind of the next frame, and returns its content. */
    public JsonObject expect(String kind) {
        JsonObject frame = next();
        assertThat(frame.keySet()).as("%s", frame).containsExactly(kind);
        return frame.getAsJsonObject(kind);
    }

    /** Asserts that the router ends the session with this code, and returns the message. */
    public String expectError(String code) {
        JsonObject error = expect("error");
        assertThat(error.get("code").getAsString()).as("%s", error).isEqualTo(code);
        expect("closed");
        return error.get("message").getAsString();
    }

    @Override
    public void onOpen(WebSocket opened) {}

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        partial.append(data);
        if (last) {
            messages.add(partial.toString());
            partial.setLength(0);
        } else {
            from.request(1);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
        closeCode = status;
        messages.add(CLOSED);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        messages.add(CLOSED);
    }

    @Override
    public void close() {
        socket.abort();
    }
}
