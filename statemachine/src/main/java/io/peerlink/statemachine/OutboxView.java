package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.SendMessage;
import java.util.List;
import java.util.Optional;

/** Read access to schedules, erasures and purges, under the rules of {@link StateView}. */
public interface OutboxView {
    Optional<Schedule> schedule(String sender, long id);

    /**
     * Returns the sender's pending schedules, ordered by conversation and due time. The page also ends after 1 MiB of bodies.
     *
     * @param sender empty for all
     * @param conversation empty for all
     * @param after {@link SchedulePage#next} of the previous page; empty for the first
     */
    SchedulePage schedules(String sender, String conversation, ByteString after, int schedulesMax);

    /** Like {@link #schedules}, for the failed schedules by id. A page before the last can be short or empty. */
    SchedulePage failedSchedules(String sender, String conversation, ByteString after, int schedulesMax);

    /** Like {@link #schedules}, for all senders' pending schedules to one queue, oldest first. */
    SchedulePage scheduledJobs(String queue, ByteString after, int schedulesMax);

    /** Returns true while schedules and webhooks are on hold. */
    boolean isOnHold();

    /** Returns the final state of the sender's direct message that was deleted because its recipient was erased, if that is still known. */
    Optional<StateView.RecipientView> erasedRecipient(String sender, String conversation, long sequence);

    /** Returns the outcome of the sender's message if it was trimmed while its idempotency key is still valid. */
    Optional<FinalStatus> finalStatus(String sender, String conversation, long sequence);

    /** Returns the failure reasons in a conversation that the peer wrote or that concern its messages. A page before the last can be short or empty. */
    ReasonPage failureReasons(String peer, String conversation, ByteString after, int reasonsMax);

    /** Like {@link #failureReasons}, for the instance labels with which the peer leased jobs of a queue. */
    LabelPage instanceLabels(String peer, String queue, ByteString after, int labelsMax);

    /** Returns for how long the oldest schedule that is due has been waiting for its release; 0 if none is due. */
    long overdueMs();

    /** Returns empty if the peer's erasure was never requested. */
    Optional<Erasure> erasure(String peer);

    Purge purge();

    enum State {
        SCHEDULED,
        SENT,
        FAILED,
        CANCELLED
    }

    /**
     * @param message present while the schedule is pending
     * @param sequence with SENT, the message's sequence
     * @param failure present with FAILED
     */
    record Schedule(
            String sender,
            long id,
            String conversation,
            long createdAtMs,
            long dueAtMs,
            State state,
            Optional<SendMessage> message,
            long sequence,
            Optional<Rejection> failure) {}

    /** @param next empty on the last page */
    record SchedulePage(List<Schedule> schedules, ByteString next) {}

    /** @param partial some recipients of a large group are omitted, but each state that occurred is listed */
    record FinalStatus(StateView.MessageStatus status, boolean partial) {}

    record Reason(long firstSequence, long lastSequence, String author, String text) {}

    /** @param next empty on the last page */
    record ReasonPage(List<Reason> reasons, ByteString next) {}

    record Label(long firstSequence, long lastSequence, String instance) {}

    /** @param next empty on the last page */
    record LabelPage(List<Label> labels, ByteString next) {}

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
