package io.peerlink.server.edge;

/** The HTTP/2 limit that rejected a call. The connection stays open. */
public enum CallRefusalReason {
    /** The connection reached its limit of concurrent calls. */
    TOO_MANY,
    /** The call's headers were too large. */
    HEADERS_TOO_LARGE
}
