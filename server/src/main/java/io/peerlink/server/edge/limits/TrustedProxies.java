package io.peerlink.server.edge.limits;

import io.peerlink.server.config.AddressRange;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The load balancers in {@code connections.trusted-proxies}, which may report a client's real address. */
public record TrustedProxies(List<AddressRange> ranges) {
    public TrustedProxies {
        ranges = List.copyOf(ranges);
    }

    public boolean contains(InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    /** Returns true if a connection comes from a trusted proxy. */
    public boolean isSourceOf(@Nullable SocketAddress remote) {
        return remote instanceof InetSocketAddress socket
                && socket.getAddress() != null
                && contains(socket.getAddress());
    }
}
