package io.peerlink.server.raft.tunnel;

import io.peerlink.server.raft.RouterStatus.Member;

/**
 * An ordered, bidirectional stream of messages between two routers. Thread-safe; no method blocks.
 *
 * <p>Both ends always read, so a tunnel has no back-pressure. Its users must limit what they send.
 */
public interface Tunnel {
    /** Sends a message. Does nothing after {@link #finish}, {@link #abort} or the end of the tunnel. */
    void send(byte[] message);

    /** Ends this side after the messages already sent. On the accepting side, this ends the tunnel. Idempotent. */
    void finish();

    /** Ends the tunnel in both directions. Idempotent. */
    void abort();

    /** Why a tunnel ended. */
    enum End {
        /** The accepting side finished it. */
        COMPLETED,
        /** It failed or was aborted. The other router may have received any of the messages. */
        BROKEN,
        /** The other router received nothing, because there was no connection to it. */
        UNSENT
    }

    /** Receives a tunnel's events one at a time, usually on a network thread. It must not block. */
    interface Listener {
        void onMessage(byte[] message);

        /** Called on the accepting side when the opening side has finished. */
        default void onFinish() {}

        /** Called once, as the last event. */
        void onEnd(End end);
    }

    /** Opens tunnels. */
    interface Dialer {
        /** Opens a tunnel and sends its first message. Further messages may be sent only after a reply. */
        Tunnel open(Member router, byte[] first, Listener listener);

        /** Makes the next tunnel to this router use a new connection. Open tunnels continue. */
        default void reconnect(Member router) {}
    }
}
