package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.Attach;
import io.peerlink.server.edge.auth.AttachProof;
import io.peerlink.server.edge.auth.Principal;

/** The state of a stream. It advances only in the order of declaration. */
sealed interface StreamState {
    /** No frame has arrived yet. */
    record AwaitingHello() implements StreamState {}

    /** The challenge was sent. */
    record AwaitingAttach(AttachProof proof) implements StreamState {}

    /** The proof is being verified. No further frame is read until the session is attached. */
    record Proving(AttachProof proof) implements StreamState {}

    /** The signature, if any, is valid, and the stream waits until a leader is known. The name is empty if Hello had none. */
    record AwaitingLeader(String name, Attach attach) implements StreamState {}

    /** The session is being opened through the log, and holds a reserved slot. */
    record Attaching(Principal caller, CredentialHolders.Holder holder) implements StreamState {}

    /** The session is attached. */
    record Open(AttachedSession session, CredentialHolders.Holder holder) implements StreamState {}

    /** The stream has ended, for any reason. */
    record Ended() implements StreamState {}
}
