/** Ties a router's identity to its data directory. A router with a known id and an empty disk must not vote. */
@NullMarked
package io.peerlink.server.identity;

import org.jspecify.annotations.NullMarked;
