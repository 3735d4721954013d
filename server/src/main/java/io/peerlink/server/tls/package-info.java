/** Loads and reloads a router's certificates, keys and trusted CAs. */
@NullMarked
package io.peerlink.server.tls;

import org.jspecify.annotations.NullMarked;
