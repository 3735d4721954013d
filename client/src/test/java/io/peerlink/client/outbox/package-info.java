/** Unit tests of the {@code outbox} package. */
@NullMarked
package io.peerlink.client.outbox;

import org.jspecify.annotations.NullMarked;
