/** Applies changes to peers: registration, sessions, keys, tokens, profiles and blocks. */
@NullMarked
package io.peerlink.statemachine.apply.peer;

import org.jspecify.annotations.NullMarked;
