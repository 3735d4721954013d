package io.peerlink.server.edge.limits;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Maps a socket address to the key of the per-address limits. */
final class NetworkAddress {
    private NetworkAddress() {}

    /** Returns the key for a remote address, or null if it is not an IP address, as in simulations. */
    static @Nullable InetAddress of(@Nullable SocketAddress remote) {
        InetAddress address = remote instanceof InetSocketAddress internet ? internet.getAddress() : null;
        return address instanceof Inet6Address ? network(address) : address;
    }

    /** Returns the /64 prefix. An IPv6 client usually controls a whole /64 (RFC 6177), so it counts as one address. */
    private static InetAddress network(InetAddress address) {
        byte[] bytes = address.getAddress();
        Arrays.fill(bytes, bytes.length / 2, bytes.length, (byte) 0);
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("invalid address length: " + bytes.length + " bytes", e);
        }
    }
}
