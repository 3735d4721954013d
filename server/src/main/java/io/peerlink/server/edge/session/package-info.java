/** The session core: the handshake, requests, deliveries and confirmations of one client stream, on any transport. */
@NullMarked
package io.peerlink.server.edge.session;

import org.jspecify.annotations.NullMarked;
