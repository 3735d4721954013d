/** Pins checkpoints while they are streamed as backups, and restores backups into new clusters. */
@NullMarked
package io.peerlink.server.backup;

import org.jspecify.annotations.NullMarked;
