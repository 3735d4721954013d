/** A minimal chat client that follows the JavaScript client's rules. Thousands of them run on one thread. */
@NullMarked
package io.peerlink.cli.bench.user;

import org.jspecify.annotations.NullMarked;
