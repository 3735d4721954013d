/** File operations that survive a crash or a power failure. */
@NullMarked
package io.peerlink.server.disk;

import org.jspecify.annotations.NullMarked;
