package io.peerlink.server.edge;

/** Which limit of HTTP/2 refused a call; its connection stays. */
public enum CallRefusalReason {
    /** Its connection had as many calls as it may. */
    TOO_MANY,
    /** Its headers were too large. */
    HEADERS_TOO_LARGE
}
