/** Translates between the public protocol and the replicated commands, state and errors. */
@NullMarked
package io.peerlink.server.edge.protocol;

import org.jspecify.annotations.NullMarked;
