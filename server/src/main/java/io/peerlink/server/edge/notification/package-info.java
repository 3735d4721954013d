/** Reaches users who are away, by Web Push and by mail. Only the leader sends, and the replicated state records what it has sent. */
@NullMarked
package io.peerlink.server.edge.notification;

import org.jspecify.annotations.NullMarked;
