/** Validates, repairs, restores and purges the Raft files on disk. */
@NullMarked
package io.peerlink.server.raft.storage;

import org.jspecify.annotations.NullMarked;
