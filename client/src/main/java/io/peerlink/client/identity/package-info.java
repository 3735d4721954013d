/**
 * Peer identities and pinned router certificates. {@link io.peerlink.client.identity.Identity},
 * {@link io.peerlink.client.identity.Fingerprint} and {@link io.peerlink.client.identity.KnownRouters} are API; the
 * other types are internal.
 */
@NullMarked
package io.peerlink.client.identity;

import org.jspecify.annotations.NullMarked;
