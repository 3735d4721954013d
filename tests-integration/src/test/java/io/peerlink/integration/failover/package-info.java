/** Tests that kill, pause or isolate routers. */
@NullMarked
package io.peerlink.integration.failover;

import org.jspecify.annotations.NullMarked;
