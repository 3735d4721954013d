/** Serves the calls for a peer's keys and tokens. */
@NullMarked
package io.peerlink.server.edge.account;

import org.jspecify.annotations.NullMarked;
