/** Creates clients from the options and the environment, and waits for the cluster. */
@NullMarked
package io.peerlink.cli.connect;

import org.jspecify.annotations.NullMarked;
