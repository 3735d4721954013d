/** Creates files that only their owner can access. */
@NullMarked
package io.peerlink.cli.files;

import org.jspecify.annotations.NullMarked;
