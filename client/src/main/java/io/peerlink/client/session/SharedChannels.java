package io.peerlink.client.session;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.peerlink.client.RouterTrust;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A pool of router connections, each shared by up to {@value #SESSIONS_MAX} sessions. Sharing batches the frames of many sessions into one
 * system call, and reduces the routers' connections and the reconnects after a failover. Thread-safe.
 *
 * <p>Each session gets its own channel. Shutting it down cancels that session's calls and leaves the connection open for the others. {@link
 * ManagedChannel#enterIdle} retires a broken connection, so that no new session uses it. The leader search thus controls reconnects, and
 * gRPC's own backoff of up to minutes never applies.
 */
final class SharedChannels {
    /** Half of a router's default limit on calls per connection, because sessions make unary calls in addition to their streams. */
    static final int SESSIONS_MAX = 50;

    /**
     * The maximum number of sessions over a connection's lifetime. gRPC resets each stream that a router rejects, and by default a router
     * closes a connection after 200 resets per minute. Repeatedly rejected sessions must not disconnect the others.
     */
    static final int TAKEN_MAX = 150;

    private final Map<PoolKey, List<PooledConnection>> open = new HashMap<>();

    /** Sessions with an equal key may share a connection. */
    record PoolKey(String address, EventLoop loop, RouterTrust trust) {}

    /** A connection with its current and lifetime session counts. Guarded by the pool. */
    private static final class PooledConnection {
        private final ManagedChannel channel;
        private int users;
        private int taken;

        private PooledConnection(ManagedChannel channel) {
            this.channel = channel;
        }

        private boolean hasRoom() {
            return users < SESSIONS_MAX && taken < TAKEN_MAX;
        }
    }

    /**
     * Returns a channel for one session.
     *
     * @param connect opens a connection if all existing ones are full
     */
    synchronized ManagedChannel take(PoolKey key, Supplier<ManagedChannel> connect) {
        List<PooledConnection> connections = open.computeIfAbsent(key, _ -> new ArrayList<>());
        PooledConnection chosen = connections.stream()
                .filter(PooledConnection::hasRoom)
                .findFirst()
                .orElseGet(() -> {
                    PooledConnection created = new PooledConnection(connect.get());
                    connections.add(created);
                    return created;
                });
        chosen.users++;
        chosen.taken++;
        return new Share(key, chosen);
    }

    /** Returns the number of connections in use, excluding retired ones. */
    synchronized int size() {
        return open.values().stream().mapToInt(List::size).sum();
    }

    private synchronized void retire(PoolKey key, PooledConnection used) {
        open.computeIfPresent(key, (_, connections) -> {
            connections.remove(used);
            return connections.isEmpty() ? null : connections;
        });
    }

    private synchronized void release(PoolKey key, PooledConnection used) {
        used.users--;
        if (used.users == 0) {
            retire(key, used);
            used.channel.shutdownNow();
        }
    }

    /** One session's view of a shared connection. */
    private final class Share extends ManagedChannel {
        private final PoolKey key;
        private final PooledConnection connected;
        private final Set<ClientCall<?, ?>> calls = ConcurrentHashMap.newKeySet();
        private volatile boolean shutdown;

        private Share(PoolKey key, PooledConnection connected) {
            this.key = key;
            this.connected = connected;
        }

        @Override
        public void enterIdle() {
            retire(key, connected);
        }

        @Override
        public ManagedChannel shutdown() {
            return shutdownNow();
        }

        @Override
        public ManagedChannel shutdownNow() {
            if (!shutdown) {
                shutdown = true;
                calls.forEach(call -> call.cancel("the channel was shut down", null));
                release(key, connected);
            }
            return this;
        }

        @Override
        public boolean isShutdown() {
            return shutdown;
        }

        @Override
        public boolean isTerminated() {
            return shutdown && calls.isEmpty();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            throw new UnsupportedOperationException("awaitTermination is not supported on a shared channel");
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new TrackedCall<>(connected.channel.newCall(method, options), calls);
        }

        @Override
        public String authority() {
            return connected.channel.authority();
        }
    }

    /** A call that is registered with its session's channel while it is active. */
    private static final class TrackedCall<Q, R> extends SimpleForwardingClientCall<Q, R> {
        private final Set<ClientCall<?, ?>> calls;

        private TrackedCall(ClientCall<Q, R> call, Set<ClientCall<?, ?>> calls) {
            super(call);
            this.calls = calls;
        }

        @Override
        public void start(Listener<R> listener, Metadata headers) {
            calls.add(this);
            super.start(
                    new SimpleForwardingClientCallListener<R>(listener) {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            calls.remove(TrackedCall.this);
                            super.onClose(status, trailers);
                        }
                    },
                    headers);
        }
    }
}
