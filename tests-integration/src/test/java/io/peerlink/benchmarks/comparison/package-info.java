/** Runs the same loads on this build, on other PeerLink builds and on NATS JetStream. */
@NullMarked
package io.peerlink.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
