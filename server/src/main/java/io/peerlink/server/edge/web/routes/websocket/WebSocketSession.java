package io.peerlink.server.edge.web.routes.websocket;

import com.google.protobuf.ByteString;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Outcomes;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.ConnectionCloseReason;
import io.peerlink.server.edge.WebObserver;
import io.peerlink.server.edge.WebObserver.StreamKind;
import io.peerlink.server.edge.limits.KeyedRateLimiter;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionTransport;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.WebConnection;
import io.peerlink.server.edge.web.routes.common.Deadline;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket as a {@link SessionTransport}: each message is one frame of the session protocol in JSON.
 *
 * <p>The socket is read only while no message waits for the core and the client reads what the router sends. The
 * methods of the transport run on any thread and hand over to the event loop, where everything else runs.
 */
public final class WebSocketSession implements SessionTransport {
    /** The same allowance as on the gRPC port. It also covers the base64 expansion of the largest frame. */
    private static final int MESSAGE_OVERHEAD_BYTES = 2 * 1024 * 1024;

    private static final int UNSENT_BYTES_MAX = 64 * 1024;
    /** Enough for an attach with a large JWT. The router parses nothing larger for an unauthenticated client. */
    private static final int UNATTACHED_BYTES_MAX = 16 * 1024;

    private static final int CONTROL_BURST_SECONDS = 2;
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(500);
    private static final RouterFrame HEARTBEAT =
            RouterFrame.newBuilder().setOutcomes(Outcomes.getDefaultInstance()).build();
    /** The slowest supported link, 64 kbit/s. */
    private static final int SLOW_LINK_BYTES_PER_SECOND = 8_000;

    private final ServerWebSocket socket;
    private final WebConnection connection;
    private final InetSocketAddress client;
    private final boolean proxied;
    private final ByteString channelBinding;
    private final int messageBytesMax;
    private final ServerConfig.Connections limits;
    private final Optional<Bucket> controlFrames;
    private final AtomicLong unsentBytes = new AtomicLong();
    private final Queue<ByteString> messages = new ArrayDeque<>();
    private final SessionCallbacks listener;
    private ByteString partial = ByteString.EMPTY;
    private int requested;
    private boolean greeted;

    private boolean attached;
    private boolean ended;
    private volatile boolean splitsFrames;
    private int longestFrameSent;
    /** Set while a message is arriving. */
    private @Nullable Deadline nextHeartbeat;

    private WebSocketCloseStatus closeStatus = WebSocketCloseStatus.NORMAL_CLOSURE;

    private WebSocketSession(ServerWebSocket socket, Exchange exchange) {
        ServerConfig config = exchange.services().context().config();
        this.socket = socket;
        this.connection = exchange.connection();
        this.client = exchange.client();
        this.proxied = exchange.isProxied();
        this.channelBinding = exchange.channelBinding();
        this.messageBytesMax = messageBytesMax(config);
        this.limits = config.connections();
        this.controlFrames = Optional.of(config.connections().controlFramesPerSecond())
                .filter(rate -> rate > 0)
                .map(rate -> KeyedRateLimiter.bucket(rate, CONTROL_BURST_SECONDS, TimeMeter.SYSTEM_NANOTIME));
        this.listener = exchange.services().api().openSession(this);
    }

    public static int messageBytesMax(ServerConfig config) {
        return config.limits().bodyBytes() + MESSAGE_OVERHEAD_BYTES;
    }

    public static CompletableFuture<Reply> open(Exchange exchange) {
        HttpServerRequest request = exchange.request();
        if (!request.canUpgradeToWebSocket()
                || request.isEnded()
                || !"13".equals(request.getHeader("Sec-WebSocket-Version"))
                || !request.headers().contains("Sec-WebSocket-Key")) {
            request.response().putHeader("Upgrade", "websocket").putHeader("Sec-WebSocket-Version", "13");
            throw new Problem(
                    426,
                    ErrorCode.BAD_REQUEST,
                    "this path needs a WebSocket handshake",
                    "a proxy must use HTTP/1.1 and pass the Upgrade and Connection headers (nginx: see ops/nginx.conf)");
        }
        return request.toWebSocket()
                .map(socket -> {
                    new WebSocketSession(socket, exchange)
                            .start(exchange.services().observer());
                    return Reply.UPGRADED;
                })
                .toCompletionStage()
                .toCompletableFuture();
    }

    private void start(WebObserver observer) {
        observer.streamsChanged(StreamKind.WEBSOCKET, 1);
        socket.frameHandler(this::onFrame);
        socket.exceptionHandler(failure -> CloseCodes.ofFailure(failure)
                .ifPresent(status -> violation(status, "the WebSocket frame is malformed or too large")));
        socket.closeHandler(closed -> {
            ended = true;
            observer.streamsChanged(StreamKind.WEBSOCKET, -1);
            listener.onClosed();
        });
        connection.onWritabilityChanged(this::updateReading);
        connection.onBytes(this::onBytes);
        connection.every(limits.keepAliveInterval(), this::ping);
        connection.consumed();
        progressed();
    }

    /** Browsers answer pings by themselves, which shows that the client is alive. */
    private void ping() {
        if (!ended) {
            socket.writePing(Buffer.buffer());
        }
    }

    /** Extends the deadline, with extra time for a client that is still receiving a large frame from the kernel's or a proxy's buffer. */
    private void progressed() {
        connection.streamProgressed(Duration.ofSeconds(longestFrameSent / SLOW_LINK_BYTES_PER_SECOND));
    }

    /** Sends heartbeats during a slow upload if the client asked for pieces, because its pings wait behind the upload. */
    private void onBytes() {
        if (nextHeartbeat == null) {
            nextHeartbeat = Deadline.after(HEARTBEAT_INTERVAL);
        } else if (nextHeartbeat.hasPassed() && splitsFrames && attached && !ended && isWritable()) {
            nextHeartbeat = Deadline.after(HEARTBEAT_INTERVAL);
            write(HEARTBEAT);
        }
    }

    private void onFrame(WebSocketFrame frame) {
        connection.consumed();
        if (ended || frame.isClose()) {
            return;
        }
        progressed();
        if (frame.isFinal()) {
            nextHeartbeat = null;
        }
        boolean data = frame.isText() || frame.isBinary() || frame.isContinuation();
        // Fragments count too, because each costs more than its few bytes.
        if (!(data && frame.isFinal())
                && !controlFrames.map(bucket -> bucket.tryConsume(1)).orElse(true)) {
            ended = true;
            connection.abort(ConnectionCloseReason.CONTROL_FRAMES);
        } else if (data) {
            append(ByteString.copyFrom(frame.binaryData().getBytes()), frame.isFinal());
        }
        updateReading();
    }

    private void append(ByteString fragment, boolean last) {
        if (partial.size() + fragment.size() > messageBytesMax) {
            violation(
                    WebSocketCloseStatus.MESSAGE_TOO_BIG,
                    String.format(Locale.ROOT, "the message is too large (limit %,d bytes)", messageBytesMax));
            return;
        }
        connection.hold(fragment.size());
        partial = partial.concat(fragment);
        if (last) {
            messages.add(partial);
            partial = ByteString.EMPTY;
            deliver();
        }
    }

    private void deliver() {
        while (!ended && requested > 0 && !messages.isEmpty()) {
            requested--;
            ByteString json = messages.remove();
            connection.hold(-json.size());
            parse(json).ifPresent(listener::onFrame);
        }
    }

    private Optional<ClientFrame> parse(ByteString json) {
        if (!attached && json.size() > UNATTACHED_BYTES_MAX) {
            violation(
                    WebSocketCloseStatus.MESSAGE_TOO_BIG,
                    "the message is too large for a session that is not attached (limit 16 KiB)");
            return Optional.empty();
        }
        try {
            ClientFrame frame = FrameJson.parse(json);
            // A client asks for pieces so that its own pings are answered in time.
            if (frame.hasPing() || (frame.hasHello() && FramePieces.areRequestedBy(frame.getHello()))) {
                connection.onSilence(limits.silenceBeforePing(), this::ping);
            }
            if (frame.hasHello() && !greeted) {
                greeted = true;
                splitsFrames = FramePieces.areRequestedBy(frame.getHello());
                // Redirects name gRPC addresses, which a WebSocket client cannot use.
                return Optional.of(frame.toBuilder()
                        .setHello(frame.getHello().toBuilder().setRelayAtOnce(true))
                        .build());
            }
            return Optional.of(frame);
        } catch (Problem e) {
            violation(
                    json.isValidUtf8()
                            ? WebSocketCloseStatus.POLICY_VIOLATION
                            : WebSocketCloseStatus.INVALID_PAYLOAD_DATA,
                    e.error().getMessage());
            return Optional.empty();
        }
    }

    private void updateReading() {
        connection.setReading((ended || messages.isEmpty()) && connection.isWritable());
    }

    private void violation(WebSocketCloseStatus status, String message) {
        if (!ended) {
            closeStatus = status;
            Error error = ErrorMapper.error(ErrorCode.PROTOCOL_VIOLATION, message, "see session.proto");
            socket.writeTextMessage(
                    FrameJson.print(RouterFrame.newBuilder().setError(error).build()));
            end();
            listener.onClosed();
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            socket.close((short) closeStatus.code());
            updateReading();
        }
    }

    @Override
    public void write(RouterFrame frame) {
        write(frame, FrameJson.print(frame));
    }

    @Override
    public void write(SharedFrame shared) {
        write(shared.frame(), shared.text(WebSocketSession.class, FrameJson::print));
    }

    private void write(RouterFrame frame, String json) {
        boolean attaches = frame.hasAttached();
        String attachedName = frame.getAttached().getName();
        WebSocketCloseStatus status = CloseCodes.after(frame);
        int length = json.length();
        List<String> pieces = splitsFrames ? FramePieces.split(json, attaches) : List.of(json);
        unsentBytes.addAndGet(length);
        connection.execute(() -> {
            if (attaches) {
                attached = true;
                connection.authenticated(attachedName);
            }
            if (!ended) {
                closeStatus = status;
                if (length > longestFrameSent) {
                    longestFrameSent = length;
                    progressed();
                }
                int last = pieces.size() - 1;
                pieces.subList(0, last).forEach(socket::writeTextMessage);
                connection
                        .holdDuring(socket.writeTextMessage(pieces.get(last)), length)
                        .onSuccess(done -> sent(length));
            }
        });
    }

    private void sent(int bytes) {
        long left = unsentBytes.addAndGet(-bytes);
        if (left < UNSENT_BYTES_MAX && left + bytes >= UNSENT_BYTES_MAX && !ended) {
            listener.onWritable();
        }
    }

    @Override
    public void close() {
        connection.execute(this::end);
    }

    @Override
    public boolean isWritable() {
        return unsentBytes.get() < UNSENT_BYTES_MAX;
    }

    @Override
    public void requestNext() {
        connection.execute(() -> {
            requested++;
            deliver();
            updateReading();
        });
    }

    @Override
    public Executor executor() {
        return connection;
    }

    @Override
    public boolean isProxied() {
        return proxied;
    }

    @Override
    public SocketAddress remoteAddress() {
        return client;
    }

    @Override
    public ByteString channelBinding() {
        return channelBinding;
    }

    @Override
    public boolean acceptsHeartbeats() {
        return splitsFrames;
    }
}
