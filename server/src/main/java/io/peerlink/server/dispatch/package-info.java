/** Pushes inboxes to online peers, and wakes the workers that wait for jobs. */
@NullMarked
package io.peerlink.server.dispatch;

import org.jspecify.annotations.NullMarked;
