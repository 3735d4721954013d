/** Presence, typing and a peer's own activity, which the routers report from memory. */
@NullMarked
package io.peerlink.server.edge.signal;

import org.jspecify.annotations.NullMarked;
