package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.SendMessage;
import java.util.List;
import java.util.Optional;

/** Read access to scheduled messages, under the rules of {@link StateView}. */
public interface ScheduleView {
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

    /** Returns for how long the oldest schedule that is due has been waiting for its release; 0 if none is due. */
    long overdueMs();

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
}
