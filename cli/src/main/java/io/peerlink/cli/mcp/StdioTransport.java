package io.peerlink.cli.mcp;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import io.modelcontextprotocol.spec.McpServerTransportProvider;
import io.peerlink.text.BodyCharset;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * One MCP session as lines of JSON on two streams. Unlike the SDK's transport, it supports cancellation, continues after a
 * malformed line, and tells its caller when the input has ended.
 */
final class StdioTransport implements McpServerTransportProvider, McpServerTransport {
    private static final int LINE_BYTES_MAX = 8 << 20;
    private static final Duration LAST_RESPONSES_TIMEOUT = Duration.ofSeconds(1);

    private final McpJsonMapper json;
    private final OutputStream output;

    /** The requests in progress by id. {@link ToolServer} bounds their number. */
    private final Map<Object, CompletableFuture<Void>> requests = new ConcurrentHashMap<>();

    private @Nullable McpServerSession session;

    StdioTransport(McpJsonMapper json, OutputStream output) {
        this.json = json;
        this.output = output;
    }

    /** Handles messages until the input ends, and then cancels the requests that are still waiting. */
    void readAll(InputStream source) throws IOException {
        InputStream input = new BufferedInputStream(source);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = input.read(); next >= 0; next = input.read()) {
            if (next == '\n') {
                handle(line);
                line.reset();
            } else if (line.size() <= LINE_BYTES_MAX) {
                line.write(next);
            }
        }
        handle(line);
        CompletableFuture.allOf(requests.values().toArray(CompletableFuture<?>[]::new))
                .exceptionally(failure -> null)
                .completeOnTimeout(null, LAST_RESPONSES_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        requests.values().forEach(request -> request.cancel(false));
    }

    private void handle(ByteArrayOutputStream line) throws IOException {
        if (line.size() > LINE_BYTES_MAX) {
            refuse("the message is longer than " + LINE_BYTES_MAX + " bytes");
            return;
        }
        String text = BodyCharset.decodeStrictly("application/json", line.toByteArray())
                .orElse(null);
        if (text == null) {
            refuse("the line is not valid UTF-8");
            return;
        }
        if (text.isBlank()) {
            return;
        }
        McpSchema.JSONRPCMessage message;
        try {
            message = McpSchema.deserializeJsonRpcMessage(json, text);
        } catch (IOException | RuntimeException e) {
            refuse("the line is not a JSON-RPC message");
            return;
        }
        dispatch(message);
    }

    private void dispatch(McpSchema.JSONRPCMessage message) {
        if (message instanceof McpSchema.JSONRPCNotification notification
                && notification.method().equals("notifications/cancelled")) {
            if (notification.params() instanceof Map<?, ?> params && params.get("requestId") != null) {
                Optional.ofNullable(requests.get(params.get("requestId"))).ifPresent(request -> request.cancel(false));
            }
            return;
        }
        CompletableFuture<Void> handled =
                Objects.requireNonNull(session).handle(message).toFuture();
        if (message instanceof McpSchema.JSONRPCRequest request) {
            requests.put(request.id(), handled);
            handled.whenComplete((nothing, failure) -> requests.remove(request.id(), handled));
        }
    }

    private void refuse(String reason) throws IOException {
        write(Map.of("jsonrpc", "2.0", "error", Map.of("code", McpSchema.ErrorCodes.PARSE_ERROR, "message", reason)));
    }

    private synchronized void write(Object message) throws IOException {
        output.write((json.writeValueAsString(message) + "\n").getBytes(StandardCharsets.UTF_8));
        output.flush();
    }

    @Override
    public Mono<Void> sendMessage(McpSchema.JSONRPCMessage message) {
        return Mono.fromRunnable(() -> {
            try {
                write(message);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public void setSessionFactory(McpServerSession.Factory factory) {
        session = factory.create(this);
    }

    @Override
    public Mono<Void> notifyClients(String method, Object params) {
        return Objects.requireNonNull(session).sendNotification(method, params);
    }

    @Override
    public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
        return json.convertValue(data, type);
    }

    @Override
    public List<String> protocolVersions() {
        return McpServerTransportProvider.super.protocolVersions();
    }

    @Override
    public Mono<Void> closeGracefully() {
        return Mono.empty();
    }

    @Override
    public void close() {
        // The streams belong to the caller.
    }
}
