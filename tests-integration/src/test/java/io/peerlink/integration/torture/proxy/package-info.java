/** A TCP proxy in front of a router that delays, half-closes, silences, reorders and resets connections. */
@NullMarked
package io.peerlink.integration.torture.proxy;

import org.jspecify.annotations.NullMarked;
