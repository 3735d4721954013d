/** The transport-neutral API that every protocol adapter calls: unary operations and sessions. */
@NullMarked
package io.peerlink.server.edge.api;

import org.jspecify.annotations.NullMarked;
