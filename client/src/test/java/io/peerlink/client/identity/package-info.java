/** Unit tests of the {@code identity} package. */
@NullMarked
package io.peerlink.client.identity;

import org.jspecify.annotations.NullMarked;
