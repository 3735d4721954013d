package io.peerlink.client.session;

import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.PeerLinkException;

/** Receives a session's events on the session thread. Implementations must not block. */
public interface SessionListener {
    void onEvent(ConnectionEvent event);

    /** Called for an error that belongs to no future. */
    void onError(PeerLinkException error);
}
