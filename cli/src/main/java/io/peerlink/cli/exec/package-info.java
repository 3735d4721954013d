/** Runs an external program for each job or message. */
@NullMarked
package io.peerlink.cli.exec;

import org.jspecify.annotations.NullMarked;
