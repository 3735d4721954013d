package io.peerlink.server.edge.api;

import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.session.EdgeContext;

/** The components that a transport needs to enforce and report the limits on its clients. */
public record AdapterContext(ServerConfig config, ClusterTime clock, ClientLimits limits, EdgeObserver observer) {
    public static AdapterContext of(EdgeContext context) {
        return new AdapterContext(context.config(), context.clock(), context.limits(), context.observer());
    }
}
