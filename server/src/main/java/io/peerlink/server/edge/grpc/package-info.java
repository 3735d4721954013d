/** The gRPC adapter: the client port and its services, which delegate to the transport-neutral core. */
@NullMarked
package io.peerlink.server.edge.grpc;

import org.jspecify.annotations.NullMarked;
