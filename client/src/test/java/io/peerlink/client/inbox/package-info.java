/** Unit tests of the {@code inbox} package. */
@NullMarked
package io.peerlink.client.inbox;

import org.jspecify.annotations.NullMarked;
