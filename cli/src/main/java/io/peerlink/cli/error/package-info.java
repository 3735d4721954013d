/** The errors that commands report, and their exit codes. */
@NullMarked
package io.peerlink.cli.error;

import org.jspecify.annotations.NullMarked;
