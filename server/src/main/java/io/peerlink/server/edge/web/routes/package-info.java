/**
 * The routes of the HTTP API. Each translates a request into calls of the session core, and their results into JSON.
 */
@NullMarked
package io.peerlink.server.edge.web.routes;

import org.jspecify.annotations.NullMarked;
