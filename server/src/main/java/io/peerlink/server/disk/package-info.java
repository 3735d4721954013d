/** File operations that survive a crash or a power failure, and the process's file descriptors. */
@NullMarked
package io.peerlink.server.disk;

import org.jspecify.annotations.NullMarked;
