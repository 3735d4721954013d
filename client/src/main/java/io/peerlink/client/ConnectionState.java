package io.peerlink.client;

/** The state of a client's connection. See {@link PeerLinkClient#state()}. */
public enum ConnectionState {
    /** The client is looking for a router. */
    CONNECTING,
    /** The client is attached to a router. */
    ATTACHED,
    /**
     * A router has rejected the client permanently. {@link ConnectionEvent.Refused} and {@link PeerLinkClient#connect}
     * report the reason.
     */
    REFUSED,
    /** The application has closed the client. */
    CLOSED
}
