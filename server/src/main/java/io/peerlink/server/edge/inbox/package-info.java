/** Reads and acknowledges a peer's inbox without a session, for long polls and event streams. */
@NullMarked
package io.peerlink.server.edge.inbox;

import org.jspecify.annotations.NullMarked;
