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
 * Connections to routers that several sessions use, {@value #SESSIONS_MAX} at most: one system call carries the frames of many,
 * routers hold fewer connections, and after a failover fewer are made. Each session has a channel of its own in its hands, which ends
 * its own calls when it is shut down and leaves the connection to the others. {@link ManagedChannel#enterIdle} says that the connection is no
 * good: nobody begins there any more. Hence gRPC's pauses before it connects again, of up to minutes, never matter: here the search
 * sees to that. Thread-safe.
 */
final class SharedChannels {
    /** Half of the calls that a router allows on a connection, unless configured: sessions ask questions beside their streams. */
    static final int SESSIONS_MAX = 50;

    /**
     * Sessions that ever begin on a connection. A router that refuses one ends its stream, which gRPC answers by a reset, and a connection with 200
     * resets a minute is cut off, unless configured: those that are refused again and again must not cost the others theirs.
     */
    static final int TAKEN_MAX = 150;

    private final Map<Way, List<Connected>> open = new HashMap<>();

    /** Those for whom it is the same may share a connection. */
    record Way(String address, EventLoop loop, RouterTrust trust) {}

    /** A connection, how many have it in their hands, and how many ever had. Guarded by the pool. */
    private static final class Connected {
        private final ManagedChannel channel;
        private int users;
        private int taken;

        private Connected(ManagedChannel channel) {
            this.channel = channel;
        }

        private boolean hasRoom() {
            return users < SESSIONS_MAX && taken < TAKEN_MAX;
        }
    }

    /**
     * A channel of its own for one session.
     *
     * @param connect makes a connection if none has room
     */
    synchronized ManagedChannel take(Way way, Supplier<ManagedChannel> connect) {
        List<Connected> there = open.computeIfAbsent(way, any -> new ArrayList<>());
        Connected chosen = there.stream().filter(Connected::hasRoom).findFirst().orElseGet(() -> {
            Connected made = new Connected(connect.get());
            there.add(made);
            return made;
        });
        chosen.users++;
        chosen.taken++;
        return new Share(way, chosen);
    }

    /** How many connections are in use, but for those that are no good. */
    synchronized int size() {
        return open.values().stream().mapToInt(List::size).sum();
    }

    private synchronized void forget(Way way, Connected used) {
        open.computeIfPresent(way, (any, there) -> {
            there.remove(used);
            return there.isEmpty() ? null : there;
        });
    }

    private synchronized void giveBack(Way way, Connected used) {
        used.users--;
        if (used.users == 0) {
            forget(way, used);
            used.channel.shutdownNow();
        }
    }

    /** What one session has in its hands. */
    private final class Share extends ManagedChannel {
        private final Way way;
        private final Connected connected;
        private final Set<ClientCall<?, ?>> calls = ConcurrentHashMap.newKeySet();
        private volatile boolean shutdown;

        private Share(Way way, Connected connected) {
            this.way = way;
            this.connected = connected;
        }

        @Override
        public void enterIdle() {
            forget(way, connected);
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
                giveBack(way, connected);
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
            return new OwnCall<>(connected.channel.newCall(method, options), calls);
        }

        @Override
        public String authority() {
            return connected.channel.authority();
        }
    }

    /** Known to its channel from its start to its end. */
    private static final class OwnCall<Q, R> extends SimpleForwardingClientCall<Q, R> {
        private final Set<ClientCall<?, ?>> calls;

        private OwnCall(ClientCall<Q, R> call, Set<ClientCall<?, ?>> calls) {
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
                            calls.remove(OwnCall.this);
                            super.onClose(status, trailers);
                        }
                    },
                    headers);
        }
    }
}
