/** Serves the work queue calls of workers and administrators. */
@NullMarked
package io.peerlink.server.edge.queue;

import org.jspecify.annotations.NullMarked;
