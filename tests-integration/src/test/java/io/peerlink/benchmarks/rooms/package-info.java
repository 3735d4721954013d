/** Measures managed groups at two sizes. */
@NullMarked
package io.peerlink.benchmarks.rooms;

import org.jspecify.annotations.NullMarked;
