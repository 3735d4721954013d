package io.peerlink.server.edge.relay;

import io.peerlink.relay.v1.Envelope;

/** A session or call that this router serves for another router. Its methods run on one relay thread. */
interface Served {
    /** Handles an envelope after the first. */
    default void onEnvelope(Envelope envelope) {}

    /** The relaying router will send nothing more. */
    void onFinish();

    /** The tunnel has ended. */
    void onEnd();
}
