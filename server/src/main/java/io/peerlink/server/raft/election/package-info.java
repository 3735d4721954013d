/** Failure detectors that start an election or transfer leadership. */
@NullMarked
package io.peerlink.server.raft.election;

import org.jspecify.annotations.NullMarked;
