package io.peerlink.integration.torture.client;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.peerlink.client.session.Platform;
import io.peerlink.protocol.v1.RouterGrpc;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries the SDK's session stream over a router's WebSocket. Queries are not session frames, so they use gRPC to the same
 * router.
 */
final class WebSocketChannel extends ManagedChannel {
    private final String address;
    private final Supplier<WebSocketCall> sessions;
    private final Supplier<ManagedChannel> grpc;
    private @Nullable ManagedChannel queries;
    private boolean shutDown;

    private WebSocketChannel(String address, Supplier<WebSocketCall> sessions, Supplier<ManagedChannel> grpc) {
        this.address = address;
        this.sessions = sessions;
        this.grpc = grpc;
    }

    /**
     * Returns a platform whose sessions use WebSockets.
     *
     * @param usable whether a session may connect to the router at a client address
     * @param served gets the router's client address before each frame of an attached session
     */
    static Platform platform(
            Platform system, ClientSettings settings, Predicate<String> usable, Consumer<String> served) {
        return new Platform(
                system.nanoTime(),
                system.wallClock(),
                system.threads(),
                address -> new WebSocketChannel(
                        address,
                        () -> new WebSocketCall(
                                endpoint(settings, address).filter(any -> usable.test(address)),
                                () -> served.accept(address)),
                        () -> system.channels().apply(address)),
                system.chance());
    }

    /** Returns a platform whose sessions use gRPC, and fail at once at a router that is not usable. */
    static Platform grpcPlatform(Platform system, Predicate<String> usable) {
        return new Platform(
                system.nanoTime(),
                system.wallClock(),
                system.threads(),
                address -> usable.test(address)
                        ? system.channels().apply(address)
                        : new WebSocketChannel(
                                address,
                                () -> new WebSocketCall(Optional.empty(), () -> {}),
                                () -> system.channels().apply(address)),
                system.chance());
    }

    /** Returns the router's WebSocket URL. It is empty for a router that a fault added, because the clients do not know its web port. */
    private static Optional<URI> endpoint(ClientSettings settings, String address) {
        int router = settings.servers().indexOf(address);
        return router < 0
                ? Optional.empty()
                : Optional.of(URI.create("ws://" + settings.webServers().get(router) + "/v1/ws"));
    }

    @Override
    @SuppressWarnings("unchecked") // the session method has the frame types of WebSocketCall
    public synchronized <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        if (method.getFullMethodName().equals(RouterGrpc.getSessionMethod().getFullMethodName())) {
            return (ClientCall<Q, R>) sessions.get();
        }
        if (queries == null) {
            queries = grpc.get();
        }
        return queries.newCall(method, options);
    }

    @Override
    public String authority() {
        return address;
    }

    @Override
    public ManagedChannel shutdown() {
        return shutdownNow();
    }

    /** The SDK cancels the session stream itself. */
    @Override
    public synchronized ManagedChannel shutdownNow() {
        shutDown = true;
        if (queries != null) {
            queries.shutdownNow();
        }
        return this;
    }

    @Override
    public synchronized boolean isShutdown() {
        return shutDown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isShutdown();
    }
}
