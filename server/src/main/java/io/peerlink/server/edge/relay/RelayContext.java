package io.peerlink.server.edge.relay;

import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * The dependencies of relayed sessions and calls.
 *
 * @param members supplies the client addresses of all current routers
 */
public record RelayContext(
        AdapterContext edge,
        LeaderGate leadership,
        Supplier<List<String>> members,
        ScheduledExecutorService timer,
        LocalApi local,
        LeaderTracker leaders,
        Tunnel.Dialer dialer,
        RelayObserver observer) {}
