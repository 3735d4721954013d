/** Tests of metrics, health checks and logs. */
@NullMarked
package io.peerlink.integration.observability;

import org.jspecify.annotations.NullMarked;
