/** Relays sessions to the leader while a cluster still has a log format below 15, in which only the leader serves. */
@NullMarked
package io.peerlink.server.edge.relay.session;

import org.jspecify.annotations.NullMarked;
