package io.peerlink.client;

/** A change in the client's connection, reported to the {@link ConnectionListener}. */
public sealed interface ConnectionEvent {
    /** The client has started to look for a router, at startup or after losing the connection. */
    record Connecting() implements ConnectionEvent {}

    /**
     * The client has attached to a router.
     *
     * @param attachment the result of the handshake
     */
    record Attached(Attachment attachment) implements ConnectionEvent {}

    /**
     * The client has lost its connection to its router. It reconnects automatically and keeps all pending requests.
     *
     * @param reason a human-readable description
     */
    record Lost(String reason) implements ConnectionEvent {}

    /**
     * A router has rejected the client permanently. The client stops reconnecting.
     *
     * @param error the rejection, with which all pending operations fail
     */
    record Refused(PeerLinkException error) implements ConnectionEvent {}

    /** The application has closed the client. This is the last event. */
    record Closed() implements ConnectionEvent {}
}
