package io.peerlink.client;

import java.util.Optional;

/**
 * A peer's keys as reported by the routers, compared with the key that this client has pinned. A compromised router can
 * report a false key, so compare the fingerprint or the safety number with the peer over another channel.
 *
 * @param peer the peer's name
 * @param fingerprint the fingerprint of the identity key that the routers report
 * @param remembered the fingerprint of the pinned key; empty if no key is pinned yet
 * @param receivesSealed true if the peer has published an encryption key signed with its identity key
 * @param safetyNumber 60 digits in groups of five, derived from both peers' names and keys. Both peers see the same
 *     number unless there is a man in the middle.
 */
public record PeerKeys(
        String peer, String fingerprint, Optional<String> remembered, boolean receivesSealed, String safetyNumber) {
    /**
     * Returns true if the reported key differs from the pinned key, which indicates a new device or an impersonator.
     */
    public boolean isChanged() {
        return remembered.filter(known -> !known.equals(fingerprint)).isPresent();
    }
}
