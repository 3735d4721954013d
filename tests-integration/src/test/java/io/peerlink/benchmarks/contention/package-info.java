/** Measures how other peers affect the latency of one well-behaved pair, and their memory cost. */
@NullMarked
package io.peerlink.benchmarks.contention;

import org.jspecify.annotations.NullMarked;
