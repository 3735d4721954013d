/** Admits a call without a session, and submits its command. */
@NullMarked
package io.peerlink.server.edge.unary;

import org.jspecify.annotations.NullMarked;
