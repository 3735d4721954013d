package io.peerlink.server.edge.grpc;

import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.Connections;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.api.BackupApi;
import io.peerlink.server.edge.api.ClientApi;
import io.peerlink.server.edge.grpc.http2.ConnectionGate;
import io.peerlink.server.edge.limits.ConnectionLimiter;
import io.peerlink.server.tls.RouterTls;
import io.peerlink.server.tls.TlsContexts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The gRPC server on the client port. Handlers run directly on gRPC's event loops, which costs a fifth of the CPU time of the default
 * executor. They must therefore never block.
 */
public final class EdgeServer implements AutoCloseable {
    private static final int FRAME_OVERHEAD_BYTES = 2 * 1024 * 1024;
    private static final int WINDOW_BYTES = 1024 * 1024;
    private static final long KEEP_ALIVE_MIN_SECONDS = 5;
    private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 20;
    private static final long STOP_SECONDS = 2;
    private static final int RESET_WINDOW_SECONDS = 60;
    private static final long AGE_GRACE_SECONDS = 10;

    /**
     * A TLS handshake costs a few milliseconds of CPU time. Handshakes use at most half of the CPUs, so that a flood of them cannot starve
     * attached clients. There are at least two threads, so that one descheduled thread does not delay all new clients.
     */
    private static final int HANDSHAKE_THREADS =
            Math.max(2, Runtime.getRuntime().availableProcessors() / 2);

    private static final int HANDSHAKE_IDLE_SECONDS = 60;
    private static final int HANDSHAKES_WAITING_MAX = 10_000;

    /** The response headers that can echo client input. */
    private static final List<Metadata.Key<?>> ECHOING_HEADERS = List.of(
            Metadata.Key.of("grpc-message", Metadata.ASCII_STRING_MARSHALLER),
            Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER));

    private final Server server;
    private final ConnectionGate connections;
    private final ThreadPoolExecutor handshakes = handshakeThreads();
    private final HealthStatusManager health = new HealthStatusManager();

    /**
     * Builds the server without binding the port.
     *
     * @param tls empty for plain text
     */
    public EdgeServer(AdapterContext context, ClientApi api, BackupApi backups, Optional<RouterTls> tls) {
        HostPort address = context.config().self().client();
        Connections limits = context.config().connections();
        this.connections = new ConnectionGate(
                context.limits(), limits, context.observer(), tls.isPresent() ? handshakes : Runnable::run);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        new InetSocketAddress(context.config().bindHost(address), address.port()),
                        tls.map(credentials -> TlsContexts.forClients(credentials, handshakes))
                                .orElseGet(InsecureServerCredentials::create))
                .directExecutor()
                .bossEventLoopGroup(connections.boss())
                .workerEventLoopGroup(connections.worker())
                .channelType(ConnectionGate.channelType())
                .maxConcurrentCallsPerConnection(limits.calls())
                .maxRstFramesPerWindow(limits.resetsPerMinute(), RESET_WINDOW_SECONDS)
                .maxInboundMetadataSize(limits.headerBytes())
                // The client chooses the HPACK table size, up to 4 GiB, so it could fill the table with echoed input.
                .neverIndexMetadataKeys(ECHOING_HEADERS)
                .handshakeTimeout(limits.handshakeTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .maxConnectionIdle(limits.idle().toMillis(), TimeUnit.MILLISECONDS)
                .maxConnectionAge(limits.age().toMillis(), TimeUnit.MILLISECONDS)
                .maxConnectionAgeGrace(AGE_GRACE_SECONDS, TimeUnit.SECONDS)
                .maxInboundMessageSize(context.config().limits().bodyBytes() + FRAME_OVERHEAD_BYTES)
                .flowControlWindow(WINDOW_BYTES)
                // Without keepalives, a partitioned client would hold its session for hours.
                .keepAliveTime(limits.keepAliveInterval().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(KEEP_ALIVE_MIN_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addServices(services(
                                context.config(), api, backups, context.limits().connections())
                        .stream()
                        .map(MalformedRequestHandler::wrap)
                        .toList());
        this.server = builder.build();
        setServing(false);
        setReady(false);
    }

    /** Creates the small pool that keeps TLS handshakes off the event loops of attached clients. */
    private static ThreadPoolExecutor handshakeThreads() {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                HANDSHAKE_THREADS,
                HANDSHAKE_THREADS,
                HANDSHAKE_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(HANDSHAKES_WAITING_MAX),
                new DefaultThreadFactory("handshake", true));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    private List<ServerServiceDefinition> services(
            ServerConfig config, ClientApi api, BackupApi backups, ConnectionLimiter limiter) {
        List<ServerServiceDefinition> services =
                new ArrayList<>(new GrpcServices(config, api, backups, limiter).definitions());
        services.add(health.getHealthService().bindService());
        services.add(ProtoReflectionServiceV1.newInstance().bindService());
        return services;
    }

    public void start() throws IOException {
        server.start();
    }

    /** Sets the health status of the Router service, which is SERVING only on the leader. */
    public void setServing(boolean serving) {
        health.setStatus(RouterGrpc.SERVICE_NAME, serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    }

    /** Sets the overall health status, which reflects readiness on leaders and followers alike. */
    public void setReady(boolean ready) {
        health.setStatus(
                HealthStatusManager.SERVICE_NAME_ALL_SERVICES,
                ready ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    }

    /** Closes the port and refuses new calls. The calls in progress continue. Idempotent. */
    public void stopAccepting() {
        if (!server.isShutdown()) {
            health.enterTerminalState();
            server.shutdown();
        }
    }

    /** Waits briefly for the calls in progress, and then cancels the rest. */
    @Override
    public void close() {
        stopAccepting();
        try {
            if (!server.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        connections.close();
        handshakes.shutdownNow();
    }
}
