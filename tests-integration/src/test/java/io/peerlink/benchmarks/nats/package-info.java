/** Runs the same loads on PeerLink and on NATS JetStream, alternately. */
@NullMarked
package io.peerlink.benchmarks.nats;

import org.jspecify.annotations.NullMarked;
