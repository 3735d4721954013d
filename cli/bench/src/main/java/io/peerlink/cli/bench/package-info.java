/** The {@code peerlink bench} command group. */
@NullMarked
package io.peerlink.cli.bench;

import org.jspecify.annotations.NullMarked;
