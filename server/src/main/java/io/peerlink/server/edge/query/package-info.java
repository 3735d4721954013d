/** Linearizable queries of peers, with per-peer limits and fair scheduling. */
@NullMarked
package io.peerlink.server.edge.query;

import org.jspecify.annotations.NullMarked;
