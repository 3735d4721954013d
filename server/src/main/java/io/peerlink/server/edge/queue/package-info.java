/** The calls of workers and administrators of work queues. */
@NullMarked
package io.peerlink.server.edge.queue;

import org.jspecify.annotations.NullMarked;
