/** A random workload in managed groups, and the copy that a follower keeps of them. */
package io.peerlink.integration.support.rooms;
