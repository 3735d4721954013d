/** Verifies the signatures and tokens with which peers and operators prove their identity. */
@NullMarked
package io.peerlink.server.edge.auth;

import org.jspecify.annotations.NullMarked;
