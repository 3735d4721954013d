/** Benchmarks that measure throughput and latency under load. */
@NullMarked
package io.peerlink.cli.bench.load;

import org.jspecify.annotations.NullMarked;
