package io.peerlink.server.edge.relay;

import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.raft.tunnel.Tunnel;

/** The dependencies of relayed sessions and calls. */
record RelayContext(
        EdgeContext edge, LocalApi local, LeaderTracker leaders, Tunnel.Dialer dialer, RelayObserver observer) {}
