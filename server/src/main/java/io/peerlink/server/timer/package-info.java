/** Periodic tasks that let an idle router sleep. */
@NullMarked
package io.peerlink.server.timer;

import org.jspecify.annotations.NullMarked;
