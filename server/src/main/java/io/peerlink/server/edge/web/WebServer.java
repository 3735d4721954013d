package io.peerlink.server.edge.web;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.WebObserver;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.api.ClientApi;
import io.peerlink.server.edge.web.http.BrowserPolicy;
import io.peerlink.server.edge.web.http.ConnectionAcceptor;
import io.peerlink.server.edge.web.http.ConsoleFiles;
import io.peerlink.server.edge.web.http.RequestRouter;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.Routes;
import io.peerlink.server.edge.web.routes.websocket.WebSocketSession;
import io.peerlink.server.tls.RouterTls;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** The web port. It speaks HTTP/1.1 on the address and with the certificate of the gRPC port. */
public final class WebServer implements AutoCloseable {
    /** Each event loop has buffers of its own, and the log limits the throughput long before four loops do. */
    private static final int EVENT_LOOPS = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4);

    private static final int HANDSHAKE_THREADS = Math.max(2, EVENT_LOOPS);
    private static final long START_SECONDS = 60;
    private static final long STOP_SECONDS = 2;

    private final ConnectionAcceptor acceptor;
    private final Vertx vertx;

    private WebServer(AdapterContext context, boolean tls) {
        this.acceptor = new ConnectionAcceptor(context, tls ? this::runOnHandshakeThread : Runnable::run);
        this.vertx = Vertx.builder()
                .with(vertxOptions().setEventLoopPoolSize(EVENT_LOOPS))
                .withTransport(acceptor)
                .build();
    }

    /**
     * Binds the port and serves it.
     *
     * @param tls empty for plain text
     */
    public static WebServer start(AdapterContext context, ClientApi api, Optional<RouterTls> tls, WebObserver observer)
            throws IOException {
        ServerConfig config = context.config();
        InetAddress address =
                InetAddress.getByName(config.bindHost(config.self().client()));
        HttpServerOptions options = options(config, tls).setHost(address.getHostAddress());
        var services = new RequestRouter.Services(
                context, api, new BrowserPolicy(config), new ConsoleFiles(config), config.registration(), observer);
        List<Route> routes = Routes.all();
        WebServer server = new WebServer(context, tls.isPresent());
        // Vert.x refuses to deploy one instance on several event loops.
        Supplier<Deployable> listeners = () -> loop -> {
            RequestRouter router = new RequestRouter(server.vertx, services, routes);
            return server.vertx
                    .createHttpServer(options)
                    .requestHandler(router::handle)
                    .invalidRequestHandler(router::handleInvalid)
                    // Any client can cause these, so they are not logged.
                    .exceptionHandler(failure -> {})
                    .connectionHandler(connection -> connection.exceptionHandler(failure -> {}))
                    .listen();
        };
        try {
            await(
                    server.vertx.deployVerticle(listeners, new DeploymentOptions().setInstances(EVENT_LOOPS)),
                    START_SECONDS);
        } catch (IOException e) {
            server.vertx.close();
            throw new IOException("cannot listen on web.port " + config.web().port() + ": " + e.getMessage(), e);
        }
        return server;
    }

    private void runOnHandshakeThread(Runnable task) {
        ((VertxInternal) vertx).internalWorkerPool().executor().execute(task);
    }

    static VertxOptions vertxOptions() {
        // Vert.x gets only resolved addresses, so it needs no DNS client.
        System.setProperty("vertx.disableDnsResolver", "true");
        return new VertxOptions()
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(HANDSHAKE_THREADS)
                .setUseDaemonThread(true)
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false));
    }

    private static HttpServerOptions options(ServerConfig config, Optional<RouterTls> tls) {
        HttpServerOptions options = new HttpServerOptions()
                .setPort(config.web().port())
                .setHttp2ClearTextEnabled(false)
                .setMaxInitialLineLength(config.connections().headerBytes())
                .setMaxHeaderSize(config.connections().headerBytes())
                .setMaxWebSocketFrameSize(WebSocketSession.messageBytesMax(config))
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false);
        tls.ifPresent(credentials -> options.setSsl(true)
                .setKeyCertOptions(KeyCertOptions.wrap(credentials.clients().identity()))
                .setEnabledSecureTransportProtocols(Set.copyOf(credentials.clientProtocols()))
                .setSslEngineOptions(new JdkSSLEngineOptions().setUseWorkerThread(true)));
        return options;
    }

    private static void await(Future<?> future, long seconds) throws IOException {
        try {
            future.toCompletionStage().toCompletableFuture().get(seconds, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("timed out after " + seconds + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Closes the port. The requests in progress continue. */
    public void stopAccepting() {
        acceptor.stopAccepting();
    }

    @Override
    public void close() throws IOException {
        await(vertx.close(), STOP_SECONDS);
    }
}
