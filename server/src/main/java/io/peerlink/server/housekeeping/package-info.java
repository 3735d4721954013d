/** The leader's background work: it proposes ticks, and plans the trimming of old history. */
@NullMarked
package io.peerlink.server.housekeeping;

import org.jspecify.annotations.NullMarked;
