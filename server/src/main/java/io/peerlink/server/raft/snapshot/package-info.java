/** Presents checkpoints of the state machine to Ratis as snapshots. */
@NullMarked
package io.peerlink.server.raft.snapshot;

import org.jspecify.annotations.NullMarked;
