/** The HTTP API, server-sent events and WebSocket, against real routers. */
@NullMarked
package io.peerlink.integration.web;

import org.jspecify.annotations.NullMarked;
