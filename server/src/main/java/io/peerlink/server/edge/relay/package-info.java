/** Lets any router serve any client, by relaying sessions and calls to the leader in one hop. */
@NullMarked
package io.peerlink.server.edge.relay;

import org.jspecify.annotations.NullMarked;
