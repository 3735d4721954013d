/** Clients that know one address: a follower, or a load balancer. */
@NullMarked
package io.peerlink.integration.relay;

import org.jspecify.annotations.NullMarked;
