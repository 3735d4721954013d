/** {@code peerlink mcp}: a mailbox for AI agents over the Model Context Protocol. */
@NullMarked
package io.peerlink.cli.mcp;

import org.jspecify.annotations.NullMarked;
