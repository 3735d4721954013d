/** Commands that inspect and change a cluster. */
@NullMarked
package io.peerlink.cli.command.cluster;

import org.jspecify.annotations.NullMarked;
