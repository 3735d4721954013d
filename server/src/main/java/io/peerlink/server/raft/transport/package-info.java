/** Router addresses, and the interceptors on the Raft port. */
@NullMarked
package io.peerlink.server.raft.transport;

import org.jspecify.annotations.NullMarked;
