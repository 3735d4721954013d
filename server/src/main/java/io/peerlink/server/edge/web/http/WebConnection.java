package io.peerlink.server.edge.web.http;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.ConnectionCloseReason;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.limits.DescriptorBudget;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.HttpServerConnection;
import java.net.InetSocketAddress;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines and the memory of one connection to the web port.
 *
 * <p>It is the first handler of the channel, so it sees bytes before any decoder buffers them. Unprocessed requests and
 * unsent responses count towards the budget that the web port shares with the gRPC port. Unless a method says
 * otherwise, call it on the connection's event loop.
 */
public final class WebConnection extends ChannelInboundHandlerAdapter implements Executor {
    private static final AttributeKey<WebConnection> KEY = AttributeKey.valueOf("peerlink.connection");
    private static final Duration BODY_TIMEOUT = Duration.ofMinutes(1);
    /** How long the rest of a refused request is discarded. Closing at once could destroy the response in transit. */
    private static final Duration LINGER = Duration.ofSeconds(5);
    /** How long a closing TLS connection waits for a client that reads nothing. Netty's 3 s would outlast the stop of the web port. */
    private static final Duration CLOSE_NOTIFY_TIMEOUT = Duration.ofSeconds(1);

    /** Longer than the intervals of heartbeats and pings. */
    private static final Duration STREAM_SILENCE_MAX = Duration.ofMinutes(1);
    /** Each byte of a body or a stream postpones the deadline by this much, so 1,000 bytes per second keep it open. */
    private static final long NANOS_PER_RECEIVED_BYTE = 1_000_000;

    private final AdapterContext context;
    private final ServerConfig.Connections limits;
    private final Channel channel;
    private final InetSocketAddress remote;
    private final InboundBufferLimiter.Connection budget;
    private final Function<EventLoop, ConnectionSweep> sweeps;
    private final long retireAtNanos;
    private volatile @Nullable String peer;
    /** The client of the current request; null after a limit refused it. It differs from {@link #remote} behind a proxy. */
    private volatile @Nullable InetSocketAddress client;

    private volatile boolean clientAuthenticated;
    private DescriptorBudget.@Nullable Connection descriptor;
    private Phase phase = Phase.RECEIVING;
    private long deadlineNanos;
    private long limitNanos;
    private long unsentBytesAtLastCheck;
    private long receivedBytes;
    private long heldBytes;
    private long holdingSinceNanos;
    private Runnable onWritabilityChanged = () -> {};
    private Runnable onBytes = () -> {};
    private Runnable probe = () -> {};
    private boolean bytesPostponeProbe;
    private long probeIntervalNanos = Long.MAX_VALUE;
    /** On the event loop's clock: when {@link #probe} last ran, or was postponed. */
    private long probedNanos;

    private @Nullable ByteString channelBinding;

    private enum Phase {
        IDLE,
        RECEIVING,
        RECEIVING_BODY,
        PROCESSING,
        STREAMING
    }

    private WebConnection(
            AdapterContext context,
            Channel channel,
            InetSocketAddress remote,
            Function<EventLoop, ConnectionSweep> sweeps) {
        this.context = context;
        this.limits = context.config().connections();
        this.channel = channel;
        this.remote = remote;
        this.sweeps = sweeps;
        this.client = remote;
        this.budget = context.limits()
                .buffers()
                .open(() -> Optional.ofNullable(peer), bytes -> abort(ConnectionCloseReason.HALF_REQUESTS));
        double jitter = ThreadLocalRandom.current().nextDouble(0.9, 1.1);
        this.retireAtNanos = System.nanoTime() + (long) (limits.age().toNanos() * jitter);
        enter(Phase.RECEIVING, limits.handshakeTimeout());
    }

    /** Installs the handler on an accepted channel, or returns false if a limit refuses the connection. */
    static boolean admit(AdapterContext context, Channel channel, Function<EventLoop, ConnectionSweep> sweeps) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            return false;
        }
        WebConnection connection = new WebConnection(context, channel, remote, sweeps);
        Optional<ConnectionCloseReason> refusal =
                context.limits().connections().admit(remote, () -> connection.abort(ConnectionCloseReason.UNATTACHED));
        if (refusal.isPresent()) {
            return connection.refuse(refusal.get());
        }
        Optional<DescriptorBudget.Connection> descriptor =
                context.limits().descriptors().admit(() -> connection.abort(ConnectionCloseReason.DESCRIPTORS));
        if (descriptor.isEmpty()) {
            context.limits().connections().closed(remote);
            return connection.refuse(ConnectionCloseReason.DESCRIPTORS);
        }
        connection.descriptor = descriptor.get();
        channel.attr(KEY).set(connection);
        channel.pipeline().addFirst(connection);
        channel.closeFuture().addListener(closed -> {
            context.limits().connections().closed(remote);
            connection.budget.close();
            descriptor.get().closed();
        });
        return true;
    }

    private boolean refuse(ConnectionCloseReason reason) {
        budget.close();
        context.observer().connectionClosed(reason);
        return false;
    }

    /**
     * Charges the connection to the client that a trusted proxy reports for a request. A proxy may send the requests of
     * several clients on one connection.
     *
     * @return the limit that the client exceeds
     */
    Optional<ConnectionCloseReason> identifyClient(HttpServerRequest request) {
        InetSocketAddress reported = ForwardedFor.client(
                remote,
                request.headers().getAll("X-Forwarded-For"),
                context.limits().proxies()::contains);
        // The proxy's port distinguishes this connection from the client's other connections.
        InetSocketAddress next = new InetSocketAddress(reported.getAddress(), remote.getPort());
        if (next.equals(client) || !channel.isOpen()) {
            return Optional.empty();
        }
        Optional<ConnectionCloseReason> refusal = context.limits()
                .connections()
                .readmitForwarded(remote, next, () -> abort(ConnectionCloseReason.UNATTACHED));
        refusal.ifPresent(context.observer()::connectionClosed);
        client = refusal.isEmpty() ? next : null;
        clientAuthenticated = false;
        return refusal;
    }

    static WebConnection of(HttpServerRequest request) {
        Channel channel = ((HttpServerConnection) request.connection())
                .channelHandlerContext()
                .channel();
        return channel.attr(KEY).get();
    }

    @Override
    public void channelActive(ChannelHandlerContext handler) {
        ConnectionSweep sweep = sweeps.apply(channel.eventLoop());
        Runnable check = () -> check(sweep.periodNanos());
        sweep.add(check);
        channel.closeFuture().addListener(closed -> sweep.remove(check));
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls != null) {
            tls.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_TIMEOUT.toMillis());
        }
        handler.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext handler, Object message) {
        if (phase == Phase.IDLE) {
            enter(Phase.RECEIVING, limits.handshakeTimeout());
        }
        int bytes = ((ByteBuf) message).readableBytes();
        if (phase == Phase.RECEIVING_BODY || phase == Phase.STREAMING) {
            long now = System.nanoTime();
            deadlineNanos = now + Math.min(limitNanos, deadlineNanos - now + bytes * NANOS_PER_RECEIVED_BYTE);
        }
        receivedBytes += bytes;
        if (bytesPostponeProbe) {
            probedNanos = loopNanos();
        }
        onBytes.run();
        handler.fireChannelRead(message);
        account();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext handler) {
        if (channel.isWritable()) {
            writeProgressed();
        }
        handler.fireChannelWritabilityChanged();
        // Defer the task, because a write in progress can trigger this event.
        execute(() -> onWritabilityChanged.run());
    }

    private void check(long periodNanos) {
        checkWrites();
        long now = System.nanoTime();
        if (phase != Phase.PROCESSING && now - deadlineNanos >= 0) {
            boolean receiving = phase == Phase.RECEIVING || phase == Phase.RECEIVING_BODY;
            abort(receiving ? ConnectionCloseReason.HANDSHAKE_TIMEOUT : ConnectionCloseReason.IDLE);
        } else if (now - retireAtNanos >= 0 && (phase == Phase.STREAMING || (phase == Phase.IDLE && heldBytes == 0))) {
            abort(ConnectionCloseReason.AGE);
        } else if (phase == Phase.STREAMING) {
            probeIfDue(periodNanos);
        }
    }

    private void probeIfDue(long periodNanos) {
        long now = loopNanos();
        if (now - probedNanos + periodNanos > probeIntervalNanos) {
            probedNanos = now;
            probe.run();
        }
    }

    private long loopNanos() {
        return channel.eventLoop().ticker().nanoTime();
    }

    private void checkWrites() {
        // The kernel reports room only once a third of its buffer is free, which can take minutes on a slow link.
        if (unsentBytes() > 0 && channel.unsafe() instanceof AbstractNioChannel.NioUnsafe socket) {
            socket.forceFlush();
        }
        if (unsentBytes() < unsentBytesAtLastCheck) {
            writeProgressed();
        }
        unsentBytesAtLastCheck = unsentBytes();
    }

    private long unsentBytes() {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes() - buffer.currentProgress();
    }

    /** Extends the deadline, because the client is reading a response or a stream. */
    private void writeProgressed() {
        if (phase == Phase.IDLE || phase == Phase.STREAMING) {
            deadlineNanos = System.nanoTime() + limitNanos;
        }
    }

    private void enter(Phase next, Duration limit) {
        phase = next;
        reportIdle();
        limitNanos = limit.toNanos();
        deadlineNanos = System.nanoTime() + limitNanos;
    }

    void awaitBody() {
        enter(Phase.RECEIVING_BODY, BODY_TIMEOUT);
    }

    void discardBody() {
        enter(Phase.RECEIVING, LINGER);
    }

    void process() {
        phase = Phase.PROCESSING;
        reportIdle();
    }

    void awaitRequest() {
        enter(Phase.IDLE, limits.idle());
        consumed();
    }

    /** Extends a stream's deadline, because its client has shown that it is alive. */
    public void streamProgressed() {
        streamProgressed(Duration.ZERO);
    }

    /** @param allowance additional time until the next sign of life */
    public void streamProgressed(Duration allowance) {
        enter(Phase.STREAMING, STREAM_SILENCE_MAX.plus(allowance));
    }

    /** Releases the bytes received so far from the budget. */
    public void consumed() {
        receivedBytes = 0;
        account();
    }

    /** Charges bytes to the budget, or releases them if the number is negative. */
    public void hold(long bytes) {
        heldBytes += bytes;
        account();
    }

    /** Charges the bytes of a write to the budget until it completes. */
    public Future<Void> holdDuring(Future<Void> write, long bytes) {
        hold(bytes);
        return write.andThen(done -> hold(-bytes));
    }

    private void account() {
        long bytes = receivedBytes + heldBytes;
        if (bytes == 0 || holdingSinceNanos == 0) {
            holdingSinceNanos = bytes == 0 ? 0 : System.nanoTime();
        }
        budget.holds(bytes, holdingSinceNanos);
        reportIdle();
    }

    private void reportIdle() {
        if (descriptor != null) {
            descriptor.setIdle(phase == Phase.IDLE && receivedBytes + heldBytes == 0);
        }
    }

    /** Marks the connection as authenticated, which lifts the limits for unattached connections. Any thread may call this. */
    public void authenticated(String name) {
        if (!clientAuthenticated) {
            clientAuthenticated = true;
            peer = Objects.requireNonNullElse(peer, name);
            context.limits().connections().attached(client, name);
        }
    }

    public boolean isWritable() {
        return channel.isWritable();
    }

    /** Replaces the task that runs after the connection has become writable or unwritable. */
    public void onWritabilityChanged(Runnable task) {
        onWritabilityChanged = task;
    }

    /** Replaces the task that runs when bytes arrive, before they are decoded. */
    public void onBytes(Runnable task) {
        onBytes = task;
    }

    /** Like {@link #every}, but the task runs only while the client sends nothing. */
    public void onSilence(Duration interval, Runnable task) {
        every(interval, task);
        bytesPostponeProbe = true;
    }

    /** Replaces a stream's periodic task. It runs at the last sweep within each interval. */
    public void every(Duration interval, Runnable task) {
        bytesPostponeProbe = false;
        probeIntervalNanos = interval.toNanos();
        probedNanos = loopNanos();
        probe = task;
    }

    public void setReading(boolean reading) {
        channel.config().setAutoRead(reading);
    }

    /** Returns the client's address, as reported by any trusted proxies. */
    InetSocketAddress client() {
        return Objects.requireNonNullElse(client, remote);
    }

    /** Returns the SHA-256 of the certificate that this connection presented; empty without TLS. */
    ByteString channelBinding() {
        if (channelBinding == null) {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            try {
                channelBinding = tls == null
                        ? ByteString.EMPTY
                        : Signatures.sha256(ByteString.copyFrom(tls.engine()
                                .getSession()
                                .getLocalCertificates()[0]
                                .getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IllegalStateException("cannot encode the server certificate", e);
            }
        }
        return channelBinding;
    }

    /** Runs a task on the event loop, or drops it if the router is stopping. Any thread may call this. */
    @Override
    public void execute(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException e) {
            // The event loop has closed its connections.
        }
    }

    public CompletableFuture<Void> delay(Duration time) {
        CompletableFuture<Void> elapsed = new CompletableFuture<>();
        channel.eventLoop().schedule(() -> elapsed.complete(null), time.toNanos(), TimeUnit.NANOSECONDS);
        return elapsed;
    }

    /** Closes the socket without waiting for pending writes. Any thread may call this. */
    public void abort(ConnectionCloseReason reason) {
        context.observer().connectionClosed(reason);
        if (channel.isRegistered()) {
            execute(() -> {
                ChannelHandlerContext first = channel.pipeline().firstContext();
                if (first != null) {
                    first.close();
                }
            });
        }
    }
}
