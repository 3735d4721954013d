/** Unit tests of the {@code admin} package. */
@NullMarked
package io.peerlink.client.admin;

import org.jspecify.annotations.NullMarked;
