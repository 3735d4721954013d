package io.peerlink.server.edge.grpc.http2;

import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The result of parsing the start of a connection as a header of the PROXY protocol, version 1 or 2.
 *
 * <p>gRPC's shaded Netty does not include Netty's codec for it. The specification is at
 * https://www.haproxy.org/download/2.6/doc/proxy-protocol.txt.
 */
sealed interface ProxyHeader {
    /** The longest header that is accepted, including version 2's extensions. */
    int BYTES_MAX = 4_096;

    /** More bytes are needed. */
    record Incomplete() implements ProxyHeader {}

    /** The connection does not start with a header. */
    record Absent() implements ProxyHeader {}

    /** The connection starts with a malformed header. */
    record Invalid() implements ProxyHeader {}

    /**
     * A complete header.
     *
     * @param client empty if the proxy connects on its own behalf, or for a client that did not use TCP
     */
    record Complete(int length, Optional<InetSocketAddress> client) implements ProxyHeader {}
}
