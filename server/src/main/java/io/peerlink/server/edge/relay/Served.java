package io.peerlink.server.edge.relay;

import io.peerlink.relay.v1.Envelope;

/** A session or call that this router serves for another router. Its methods run on one relay thread. */
public interface Served {
    /** Handles an envelope after the first. */
    default void onEnvelope(Envelope envelope) {}

    /** Called when the relaying router has finished sending. */
    void onFinish();

    /** Called when the tunnel has ended. */
    void onEnd();
}
