/** The router's Prometheus metrics, with one class per subject. No other package depends on Micrometer. */
@NullMarked
package io.peerlink.server.metrics;

import org.jspecify.annotations.NullMarked;
