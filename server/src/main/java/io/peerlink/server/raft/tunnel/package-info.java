/** Message streams between routers over the Raft port, which authenticates routers by mutual TLS. */
@NullMarked
package io.peerlink.server.raft.tunnel;

import org.jspecify.annotations.NullMarked;
