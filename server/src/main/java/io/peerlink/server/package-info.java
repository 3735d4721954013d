/**
 * The router. A message passes through {@code edge}, {@code submit} and {@code raft} into the log. The state machine applies it, and {@code
 * dispatch} pushes it to the recipients that are online.
 */
@NullMarked
package io.peerlink.server;

import org.jspecify.annotations.NullMarked;
