/** The temporary cluster, faults, pacing and resource probes that all benchmarks share. */
@NullMarked
package io.peerlink.cli.bench.support;

import org.jspecify.annotations.NullMarked;
