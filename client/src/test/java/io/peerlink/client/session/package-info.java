/** Unit tests of the {@code session} package. */
@NullMarked
package io.peerlink.client.session;

import org.jspecify.annotations.NullMarked;
