/** Detects diverged replicas, and derives a common time from the routers' clocks. */
@NullMarked
package io.peerlink.server.agreement;

import org.jspecify.annotations.NullMarked;
