/** The HTTP adapter: the web port, with the JSON API, server-sent events and WebSocket sessions, on Vert.x. */
@NullMarked
package io.peerlink.server.edge.web;

import org.jspecify.annotations.NullMarked;
