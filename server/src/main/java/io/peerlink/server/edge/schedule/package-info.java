/** Serves the calls that list and cancel scheduled messages. */
@NullMarked
package io.peerlink.server.edge.schedule;

import org.jspecify.annotations.NullMarked;
