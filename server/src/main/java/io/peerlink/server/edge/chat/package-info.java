/** The calls for conversation lists, presence, typing and the directory. */
@NullMarked
package io.peerlink.server.edge.chat;

import org.jspecify.annotations.NullMarked;
