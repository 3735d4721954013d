package io.peerlink.integration.torture.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One session stream as a WebSocket, with each frame in the JSON form of Protocol Buffers. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed connect or send closes the call
final class WebSocketCall extends ClientCall<ClientFrame, RouterFrame> {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    private final Optional<URI> endpoint;
    private final Runnable served;
    private final CompletableFuture<WebSocket> socket = new CompletableFuture<>();
    /** A WebSocket accepts one send at a time, so each send waits for this one. */
    private CompletableFuture<WebSocket> lastSend = socket;
    /** Null before the start and after the end of the call. */
    private @Nullable Listener<RouterFrame> listener;

    private boolean attached;

    WebSocketCall(Optional<URI> endpoint, Runnable served) {
        this.endpoint = endpoint;
        this.served = served;
    }

    @Override
    public void start(Listener<RouterFrame> responses, Metadata headers) {
        synchronized (this) {
            listener = responses;
        }
        if (endpoint.isEmpty()) {
            close(Status.UNAVAILABLE.withDescription("this session does not use the router"));
            return;
        }
        responses.onReady();
        HTTP.newWebSocketBuilder()
                .connectTimeout(CONNECT_LIMIT)
                .buildAsync(endpoint.get(), new Receiver())
                .whenComplete(this::closeOnFailure);
    }

    @Override
    public void request(int frames) {
        socket.thenAccept(open -> open.request(frames));
    }

    @Override
    public void sendMessage(ClientFrame frame) {
        String json;
        try {
            json = PRINTER.print(frame);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
        lastSend = lastSend.thenCompose(open -> open.sendText(json, true)).whenComplete(this::closeOnFailure);
    }

    @Override
    public void halfClose() {
        lastSend = lastSend.thenCompose(open -> open.sendClose(WebSocket.NORMAL_CLOSURE, ""))
                .whenComplete(this::closeOnFailure);
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        close(Status.CANCELLED.withDescription(message).withCause(cause));
    }

    private void closeOnFailure(@Nullable WebSocket unused, @Nullable Throwable failure) {
        if (failure != null) {
            close(Status.UNAVAILABLE.withCause(failure));
        }
    }

    private void close(Status status) {
        synchronized (this) {
            Listener<RouterFrame> responses = listener;
            listener = null;
            if (responses != null) {
                responses.onClose(status, new Metadata());
            }
        }
        socket.thenAccept(WebSocket::abort);
    }

    private synchronized void deliver(RouterFrame frame) {
        Listener<RouterFrame> responses = listener;
        if (responses != null) {
            attached |= frame.hasAttached();
            if (attached) {
                served.run();
            }
            responses.onMessage(frame);
        }
    }

    private final class Receiver implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public void onOpen(WebSocket opened) {
            socket.complete(opened);
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (!last) {
                from.request(1);
                return null;
            }
            RouterFrame.Builder frame = RouterFrame.newBuilder();
            try {
                JsonFormat.parser().merge(text.toString(), frame);
            } catch (InvalidProtocolBufferException e) {
                // A reconnect would hide the router's defect, so exit the process, which fails the run.
                System.err.println("the router sent a malformed frame: " + e + ": " + text);
                Runtime.getRuntime().halt(1);
            }
            text.setLength(0);
            deliver(frame.build());
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            close(Status.OK);
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            close(Status.UNAVAILABLE.withCause(error));
        }
    }
}
