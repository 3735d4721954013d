/** Locates the user's directories for keys and state. */
@NullMarked
package io.peerlink.client.home;

import org.jspecify.annotations.NullMarked;
