/**
 * Calls between routers on the client port, and the identity check that detects a router with a replaced data
 * directory.
 */
@NullMarked
package io.peerlink.server.cluster;

import org.jspecify.annotations.NullMarked;
