/** Tests of checkpoints, backups, corruption and disk space. */
@NullMarked
package io.peerlink.integration.storage;

import org.jspecify.annotations.NullMarked;
