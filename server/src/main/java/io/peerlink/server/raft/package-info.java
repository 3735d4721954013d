/**
 * The interfaces through which the router uses the replicated log. Only this package and its subpackages depend on
 * Apache Ratis.
 */
@NullMarked
package io.peerlink.server.raft;

import org.jspecify.annotations.NullMarked;
