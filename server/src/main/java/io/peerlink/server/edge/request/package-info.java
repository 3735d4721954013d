/** Serves a session request, such as a send, for a caller without a session. */
@NullMarked
package io.peerlink.server.edge.request;

import org.jspecify.annotations.NullMarked;
