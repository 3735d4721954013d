/** Assembles and runs the Ratis server: settings, the state machine adapter, submission and membership changes. */
@NullMarked
package io.peerlink.server.raft.node;

import org.jspecify.annotations.NullMarked;
