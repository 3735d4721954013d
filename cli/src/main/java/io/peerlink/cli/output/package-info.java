/** Output formatting: plain lines, tables, JSON, and text that is safe for terminals. */
@NullMarked
package io.peerlink.cli.output;

import org.jspecify.annotations.NullMarked;
