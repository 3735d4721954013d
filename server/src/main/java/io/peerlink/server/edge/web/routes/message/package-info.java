/** The routes that send, receive, answer, schedule and cancel messages. */
@NullMarked
package io.peerlink.server.edge.web.routes.message;

import org.jspecify.annotations.NullMarked;
