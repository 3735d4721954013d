/**
 * The replicated state machine. It applies commands to tables in RocksDB and returns outcomes and effects.
 *
 * <p>The same commands must produce the same tables on every router, so this code uses no clock, randomness, threads or environment
 * variables. Each batch carries the time. {@link io.peerlink.statemachine.engine.StateMachine} is the entry point for writes, and
 * {@link io.peerlink.statemachine.StateView} for reads.
 */
@NullMarked
package io.peerlink.statemachine;

import org.jspecify.annotations.NullMarked;
