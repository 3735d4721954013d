/** Relays the calls that this router cannot execute to the leader, or to the router that they name, in one hop. */
@NullMarked
package io.peerlink.server.edge.relay;

import org.jspecify.annotations.NullMarked;
