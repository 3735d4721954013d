/** The entry point of the {@code peerlink} command. */
@NullMarked
package io.peerlink.cli;

import org.jspecify.annotations.NullMarked;
