package io.peerlink.server.edge.limits;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.LinearizableReads;

/** What clients have used up of what they may: how fast they send, connect and attach. Any thread. */
public record ClientLimits(
        PeerQuotas sends,
        ConnectionLimiter connections,
        AttachRateLimiter attaches,
        InboundBufferLimiter buffers,
        TrustedProxies proxies) {
    /**
     * @param state who is registered
     */
    public static ClientLimits of(ServerConfig config, LinearizableReads state) {
        return new ClientLimits(
                new PeerQuotas(config.limits()),
                new ConnectionLimiter(config.connections()),
                new AttachRateLimiter(config.limits(), state),
                new InboundBufferLimiter(config.connections().halfRequestBytes()),
                new TrustedProxies(config.connections().trustedProxies()));
    }
}
