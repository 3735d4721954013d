/** The routes for conversation lists, histories, presence and signals. */
@NullMarked
package io.peerlink.server.edge.web.routes.chat;

import org.jspecify.annotations.NullMarked;
