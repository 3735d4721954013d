/** Commands that act as a peer. */
@NullMarked
package io.peerlink.cli.command.peer;

import org.jspecify.annotations.NullMarked;
