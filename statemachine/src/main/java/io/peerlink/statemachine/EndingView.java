package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/** Read access to what remains of ended deliveries: final states, failure reasons and instance labels. The rules of {@link StateView} apply. */
public interface EndingView {
    /** Returns the outcome of the sender's message if it was trimmed while its idempotency key is still valid. */
    Optional<FinalStatus> finalStatus(String sender, String conversation, long sequence);

    /** Returns the failure reasons in a conversation that the peer wrote or that concern its messages. A page before the last can be short or empty. */
    ReasonPage failureReasons(String peer, String conversation, ByteString after, int reasonsMax);

    /** Like {@link #failureReasons}, for the instance labels with which the peer leased jobs of a queue. */
    LabelPage instanceLabels(String peer, String queue, ByteString after, int labelsMax);

    /** @param partial some recipients of a large group are omitted, but each state that occurred is listed */
    record FinalStatus(StateView.MessageStatus status, boolean partial) {}

    record Reason(long firstSequence, long lastSequence, String author, String text) {}

    /** @param next empty on the last page */
    record ReasonPage(List<Reason> reasons, ByteString next) {}

    record Label(long firstSequence, long lastSequence, String instance) {}

    /** @param next empty on the last page */
    record LabelPage(List<Label> labels, ByteString next) {}
}
