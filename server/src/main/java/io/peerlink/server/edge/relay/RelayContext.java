package io.peerlink.server.edge.relay;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.concurrent.ScheduledExecutorService;

/** The dependencies of relayed calls. */
record RelayContext(
        ServerConfig config,
        ScheduledExecutorService timer,
        LeaderTracker leaders,
        Tunnel.Dialer dialer,
        RelayObserver observer) {}
