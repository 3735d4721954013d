/**
 * A deterministic simulation: the real SDK, edge and state machine run on one thread, with a simulated log, network, clock and scheduler. A
 * seed determines the whole run.
 */
@NullMarked
package io.peerlink.integration.simulation;

import org.jspecify.annotations.NullMarked;
