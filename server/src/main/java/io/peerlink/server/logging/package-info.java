/** Keeps the router's log short: rate limits, and one line for each change of the cluster. */
@NullMarked
package io.peerlink.server.logging;

import org.jspecify.annotations.NullMarked;
