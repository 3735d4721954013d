package io.peerlink.server.edge;

/** The HTTP/2 limit that rejected a call. The connection stays open. */
public enum CallRefusalReason {
    /** Its connection had as many calls as it may. */
    TOO_MANY,
    /** Its headers were too large. */
    HEADERS_TOO_LARGE
}
