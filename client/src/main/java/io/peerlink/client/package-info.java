/**
 * The PeerLink Java SDK: send and receive messages as a peer, and track their delivery. Start with
 * {@link io.peerlink.client.PeerLinkClient}.
 *
 * <p>The API consists of this package, {@code io.peerlink.client.admin} and {@code io.peerlink.client.identity}, except
 * for the types and methods marked as internal. All other packages are internal. Apart from internal methods and
 * {@code Fingerprint}, API signatures use only SDK and JDK types.
 */
@NullMarked
package io.peerlink.client;

import org.jspecify.annotations.NullMarked;
