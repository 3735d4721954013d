/** The options that every command accepts. */
@NullMarked
package io.peerlink.cli.options;

import org.jspecify.annotations.NullMarked;
