/** The session protocol over a WebSocket. */
@NullMarked
package io.peerlink.server.edge.web.routes.websocket;

import org.jspecify.annotations.NullMarked;
