/** The networks, disks and clocks on which a torture run executes. */
@NullMarked
package io.peerlink.integration.torture.environment;

import org.jspecify.annotations.NullMarked;
