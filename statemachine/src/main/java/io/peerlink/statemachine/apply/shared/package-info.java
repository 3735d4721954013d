/** Checks and building blocks that appliers of several subjects use. This package depends on no applier. */
@NullMarked
package io.peerlink.statemachine.apply.shared;

import org.jspecify.annotations.NullMarked;
