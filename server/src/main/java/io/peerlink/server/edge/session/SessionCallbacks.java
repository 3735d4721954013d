package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.ClientFrame;

/**
 * Receives the events of one {@link SessionTransport}. The adapter calls these methods one at a time on the
 * transport's executor. None of them blocks.
 */
public interface SessionCallbacks {
    /** Handles the frame that {@link SessionTransport#requestNext} asked for. */
    void onFrame(ClientFrame frame);

    /** Called when the transport accepts frames again. */
    void onWritable();

    /** Called when the client has finished sending. This acts like a Detach that keeps the incarnation. */
    void onHalfClose();

    /** Called when the stream has ended for any reason. Idempotent. */
    void onClosed();
}
