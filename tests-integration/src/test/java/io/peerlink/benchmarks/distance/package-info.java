/** Measures a cluster whose routers are a network round trip apart. */
@NullMarked
package io.peerlink.benchmarks.distance;

import org.jspecify.annotations.NullMarked;
