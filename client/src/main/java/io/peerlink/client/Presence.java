package io.peerlink.client;

import java.time.Instant;
import java.util.Optional;

/**
 * A peer's connection status.
 *
 * @param peer the peer's name
 * @param state its presence
 * @param lastSeen when an OFFLINE peer was last connected
 */
public record Presence(String peer, State state, Optional<Instant> lastSeen) {
    /** The presence of a peer. */
    public enum State {
        /** No router remembers the peer, or it hides its presence, blocks this peer or does not exist. */
        UNKNOWN,
        /** The peer is connected, or was in the last 5 seconds. */
        ONLINE,
        /** The peer has disconnected. */
        OFFLINE
    }
}
