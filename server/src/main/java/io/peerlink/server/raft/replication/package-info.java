/** Sends log entries and checkpoints to followers, and proves leadership for reads. */
@NullMarked
package io.peerlink.server.raft.replication;

import org.jspecify.annotations.NullMarked;
