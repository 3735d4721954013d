/** The routes that manage webhooks, and the bodies of their posts. */
@NullMarked
package io.peerlink.server.edge.web.routes.webhook;

import org.jspecify.annotations.NullMarked;
