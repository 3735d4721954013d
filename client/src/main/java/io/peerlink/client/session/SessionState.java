package io.peerlink.client.session;

import io.peerlink.client.PeerLinkException;

/**
 * The states of a session.
 *
 * <pre>
 *   Searching --attached--> Live --lost--> Searching
 *       |                     |
 *       +-----refused---------+--> Refused --close--> Closed
 *       +-----close-----------+--> Closed
 * </pre>
 */
sealed interface SessionState {
    record Searching() implements SessionState {}

    record Live(LiveStream stream) implements SessionState {}

    /** Permanently rejected by a router. */
    record Refused(PeerLinkException error) implements SessionState {}

    /** Closed by the application. */
    record Closed(PeerLinkException error) implements SessionState {}
}
