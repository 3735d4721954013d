package io.peerlink.server.edge;

/** The limit that closed a connection. The names are metric label values. */
public enum ConnectionCloseReason {
    /** Its address has as many connections as it may. */
    TOO_MANY,
    /** Its address has as many connections without a session as it may. */
    TOO_MANY_UNATTACHED,
    /** Too many had no session, of whatever addresses, and it was the oldest of them, or came when places had changed too fast. */
    UNATTACHED,
    /** Too many without a session had come within a minute, of whatever addresses, and some of its own. */
    UNATTACHED_TOO_FAST,
    /** Its address makes new ones too fast. */
    TOO_FAST,
    /** It sent frames that carry nothing too fast. */
    CONTROL_FRAMES,
    /** Requests that were not whole, or not read, took too much memory, and it was its peer that took most, or its one that began first. */
    HALF_REQUESTS,
    /** It had not begun to speak HTTP/2 when its time for that was over. */
    HANDSHAKE_TIMEOUT,
    /** It cancelled calls too fast, or made the router reset them. */
    RESETS,
    /** It sent more pings than gRPC takes. */
    PINGS,
    /** The headers of a call came in more pieces than gRPC takes. */
    HEADER_PIECES,
    /** gRPC found another reason to end it so, such as answers to settings that are not read. */
    ENHANCE_YOUR_CALM,
    /** It had no call for longer than connections may. */
    IDLE,
    /** It had been there for as long as connections may. */
    AGE,
    /** What it sent was no HTTP/2, or headers that had grown beyond all bounds. */
    PROTOCOL_ERROR
}
