/** Benchmarks that measure failover and recovery. */
@NullMarked
package io.peerlink.cli.bench.fault;

import org.jspecify.annotations.NullMarked;
