/** The mechanics of one connection and one request: limits, browser checks, input parsing and problem documents. */
@NullMarked
package io.peerlink.server.edge.web.http;

import org.jspecify.annotations.NullMarked;
