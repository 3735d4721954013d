/** Connection and frame limits that hook into the HTTP/2 pipeline of gRPC. Test them again after each gRPC upgrade. */
@NullMarked
package io.peerlink.server.edge.grpc.http2;

import org.jspecify.annotations.NullMarked;
