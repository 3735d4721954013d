package io.peerlink.server.edge.relay.session;

import com.google.protobuf.Message;
import io.peerlink.relay.v1.Open;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.api.ClientApi;
import io.peerlink.server.edge.api.OpenRequests;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.relay.RelayApi;
import io.peerlink.server.edge.relay.RelayContext;
import io.peerlink.server.edge.relay.RelayEndpoint;
import io.peerlink.server.edge.relay.Served;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionTransport;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Relays a follower's sessions to the leader until all routers serve, and then ends them gradually. Thread-safe. */
public final class SessionRelay implements ClientApi, RelayEndpoint.Sessions {
    public static final long CHECK_MS = 250;

    /** This makes 200 per second. */
    private static final int ENDED_PER_CHECK = 50;

    private final RelayApi api;
    private final RelayContext relay;
    private final Set<RelayedSession> relayed = ConcurrentHashMap.newKeySet();

    public SessionRelay(RelayApi api) {
        this.api = api;
        this.relay = api.context();
    }

    @Override
    public <Q extends Message, R extends Message> CompletableFuture<R> call(
            Operation<Q, R> operation, Q request, CallContext caller) {
        return api.call(operation, request, caller);
    }

    @Override
    public SessionCallbacks openSession(SessionTransport transport) {
        return RelayedSession.isLocal(relay.leadership())
                ? api.openSession(transport)
                : new RelayedSession(relay, transport, relayed);
    }

    @Override
    public OpenRequests requests() {
        return api.requests();
    }

    @Override
    public int clusterFormat() {
        return api.clusterFormat();
    }

    @Override
    public Served serve(Tunnel tunnel, Executor thread, Open open) {
        return new ServedSession(relay.edge(), tunnel, thread, open).start(relay.local(), open.getRequest());
    }

    /** Call it every {@value #CHECK_MS} ms. */
    public void check() {
        api.checkLeader();
        if (!relayed.isEmpty() && relay.leadership().isServing()) {
            relayed.stream().limit(ENDED_PER_CHECK).forEach(RelayedSession::stopRelaying);
        }
    }
}
