/** Tests of the command line and the start scripts. */
@NullMarked
package io.peerlink.integration.cli;

import org.jspecify.annotations.NullMarked;
