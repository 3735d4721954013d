package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import java.util.Optional;

/** Read access to erasures and purges, under the rules of {@link StateView}. */
public interface ErasureView {
    /** Returns the final state of the sender's direct message that was deleted because its recipient was erased, if that is still known. */
    Optional<StateView.RecipientView> erasedRecipient(String sender, String conversation, long sequence);

    /** Returns empty if the peer's erasure was never requested. */
    Optional<Erasure> erasure(String peer);

    /** Returns true if the peer's erasure ended the sign-in whose token has this hash. */
    boolean endedSignIn(String peer, ByteString hash);

    Purge purge();

    enum ErasureState {
        HIDDEN,
        DELETED,
        PURGED
    }

    /** @param deletedAtMs 0 while the state is HIDDEN */
    record Erasure(ErasureState state, long requestedAtMs, long deletedAtMs) {}

    /**
     * @param pendingIndex every router must remove from its files what was deleted before this log index; 0 if no purge is pending
     * @param pendingSinceMs 0 if no purge is pending
     */
    record Purge(long pendingIndex, long pendingSinceMs) {}
}
