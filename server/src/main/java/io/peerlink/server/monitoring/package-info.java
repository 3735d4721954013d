/** The HTTP port for metrics, liveness and readiness. */
@NullMarked
package io.peerlink.server.monitoring;

import org.jspecify.annotations.NullMarked;
