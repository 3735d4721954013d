/**
 * Dispatches commands, requests and scheduled tasks to the appliers in the subpackages. An applier validates its input against the state
 * and then changes the state.
 */
@NullMarked
package io.peerlink.statemachine.apply;

import org.jspecify.annotations.NullMarked;
