/** Lets every router write to the log and read linearizably from its own replica, through the leader. */
@NullMarked
package io.peerlink.server.replica;

import org.jspecify.annotations.NullMarked;
