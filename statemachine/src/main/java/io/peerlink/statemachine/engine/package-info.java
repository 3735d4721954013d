/**
 * Assembles the store, the appliers, the views and the checkpoints into a state machine. It is separate from the root package because
 * those parts depend on the root package's types.
 */
@NullMarked
package io.peerlink.statemachine.engine;

import org.jspecify.annotations.NullMarked;
