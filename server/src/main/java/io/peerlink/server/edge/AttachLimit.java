package io.peerlink.server.edge;

/** The rate limit that an attach exceeded. */
public enum AttachLimit {
    /** The per-address limit on attaches whose name is not registered with the presented key. */
    REGISTRATIONS,
    /** The per-peer limit on attaches under the peer's own name. */
    SESSIONS
}
