package io.peerlink.server.edge.limits;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.LinearizableReads;

/** The limiters for clients' sends, connections, attaches and buffered requests. Thread-safe. */
public record ClientLimits(
        PeerQuotas sends,
        ConnectionLimiter connections,
        DescriptorBudget descriptors,
        AttachRateLimiter attaches,
        InboundBufferLimiter buffers,
        TrustedProxies proxies) {
    /** @param state used to look up registered peers */
    public static ClientLimits of(ServerConfig config, LinearizableReads state) {
        return new ClientLimits(
                new PeerQuotas(config.limits()),
                new ConnectionLimiter(config.connections()),
                DescriptorBudget.of(config),
                new AttachRateLimiter(config.limits(), state),
                new InboundBufferLimiter(config.connections().halfRequestBytes()),
                new TrustedProxies(config.connections().trustedProxies()));
    }
}
