package io.peerlink.server.edge;

/** The limit that closed a connection. The names are metric label values. */
public enum ConnectionCloseReason {
    /** The address reached its connection limit. */
    TOO_MANY,
    /** The address reached its limit of connections without a session. */
    TOO_MANY_UNATTACHED,
    /**
     * The router reached its limit of connections without a session. This connection was the oldest of them, or arrived while connections
     * were being evicted too fast.
     */
    UNATTACHED,
    /** The router exceeded its per-minute limit of connections without a session, and this address opened some of them. */
    UNATTACHED_TOO_FAST,
    /** The router was short of file descriptors. This connection was idle, or arrived while none was. */
    DESCRIPTORS,
    /** The address exceeded its rate of new connections. */
    TOO_FAST,
    /** The client exceeded the rate of frames without payload. */
    CONTROL_FRAMES,
    /**
     * Partial or unread requests used too much memory. This connection belonged to the peer that used the most, or had the oldest such
     * request.
     */
    HALF_REQUESTS,
    /** The client did not complete the HTTP/2 handshake in time. */
    HANDSHAKE_TIMEOUT,
    /** The client cancelled calls too fast, or caused the router to reset them too fast. */
    RESETS,
    /** The client exceeded gRPC's ping limit. */
    PINGS,
    /** The headers of a call were split into more frames than gRPC allows. */
    HEADER_PIECES,
    /** gRPC sent ENHANCE_YOUR_CALM for another reason, such as unread SETTINGS acknowledgements. */
    ENHANCE_YOUR_CALM,
    /** The connection exceeded the idle timeout. */
    IDLE,
    /** The connection reached its maximum age. */
    AGE,
    /** The client sent invalid HTTP/2, or headers far above the size limit. */
    PROTOCOL_ERROR
}
