package io.peerlink.statemachine.apply.peer;

import io.peerlink.log.v1.PublishKeys;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.state.EntryState;

/** Stores a peer's published encryption key and signature as opaque bytes. */
public final class PublishKeysApplier {
    private final EntryState state;

    public PublishKeysApplier(EntryState state) {
        this.state = state;
    }

    public RequestResult apply(String peer, PublishKeys request) {
        state.peers().publish(peer, request.getEncryptionKey(), request.getSignature());
        return new RequestResult.Done(peer, state.clockMs());
    }
}
