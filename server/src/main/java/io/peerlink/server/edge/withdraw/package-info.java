/** Serves the calls that take content back: cancelling and retracting messages, and erasing peers. */
@NullMarked
package io.peerlink.server.edge.withdraw;

import org.jspecify.annotations.NullMarked;
