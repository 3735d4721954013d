/** Counts what one message costs the state machine, without Raft or a network. */
@NullMarked
package io.peerlink.benchmarks.costs;

import org.jspecify.annotations.NullMarked;
