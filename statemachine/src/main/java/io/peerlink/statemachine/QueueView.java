package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/** Read access to work queues, under the rules of {@link StateView}. */
public interface QueueView {
    /** Returns the queue's settings and counts, or empty if there is no such queue. */
    Optional<Summary> summary(String queue);

    /** Returns the queues that the peer is a member of, sorted by name. */
    List<Summary> of(String peer, String afterQueue, int queuesMax);

    /** Returns all queues by name. */
    List<Summary> all(String afterQueue, int queuesMax);

    /** Returns the stored jobs in the ranges, in the order of the ranges. One snapshot serves them all. */
    List<StateView.MessagesView> jobs(String queue, List<Outcome.LeasedRange> ranges);

    /** Returns dead letters in ascending order. The page also ends with the job that reaches 1 MiB of bodies. */
    DeadLetterPage deadLetters(String queue, long afterSequence, int jobsMax);

    /** Returns the READY, BLOCKED, DELAYED or LEASED jobs in ascending order. The page also ends after 1 MiB of bodies, and may be empty before the end. */
    JobPage list(String queue, State state, long afterSequence, int jobsMax);

    record ListedJob(StateView.MessagesView message, Job status) {}

    /** @param nextAfter the sequence after which the next page starts; 0 on the last page */
    record JobPage(List<ListedJob> jobs, long nextAfter) {}

    /**
     * @param oldestReadyAtMs when the oldest available job was sent; 0 if there is none
     * @param scheduled the number of pending schedules, which are not jobs yet
     * @param waited how long jobs waited for each lease
     * @param ran how long each counted attempt took
     */
    record Summary(
            String name,
            Settings settings,
            boolean isPrivate,
            int members,
            Counts counts,
            Totals totals,
            long oldestReadyAtMs,
            boolean paused,
            long scheduled,
            long retentionMs,
            long blocked,
            boolean blockOnDead,
            Durations waited,
            Durations ran) {}

    /**
     * A histogram of times.
     *
     * @param counts one count for each bound, and a last one for longer times; not cumulative
     */
    record Durations(List<Long> counts, long sumMs) {
        /** The inclusive upper bounds of the buckets. They give the stored counts their meaning, so they must never change. */
        public static final List<Long> BOUNDS_MS = List.of(
                10L, 100L, 500L, 1_000L, 5_000L, 10_000L, 30_000L, 60_000L, 120_000L, 300_000L, 900_000L, 3_600_000L);
    }

    record Settings(int maxAttempts, long leaseMs, long backoffMs) {}

    record Counts(long ready, long delayed, long leased, long dead) {}

    record Totals(long sent, long confirmed, long failed, long expired, long cancelled) {}

    /**
     * @param earlierAttempts the number of attempts before the job was last retried as a dead letter
     * @param history the newest attempts, oldest first
     * @param untilMs when a delayed job becomes available or a lease ends; otherwise 0
     * @param metadata the stored metadata of the job's message, which holds its order key
     */
    record Job(
            State state,
            int attempts,
            long earlierAttempts,
            List<Attempt> history,
            long untilMs,
            boolean cancelRequested,
            long blockedBy,
            ByteString metadata) {}

    enum State {
        READY,
        BLOCKED,
        DELAYED,
        LEASED,
        CONFIRMED,
        DEAD,
        FAILED,
        EXPIRED,
        CANCELLED
    }

    /** @param retriedAtMs if this attempt made the job a dead letter, the time at which it was retried; otherwise 0 */
    record Attempt(
            String worker,
            long startedAtMs,
            long endedAtMs,
            Result result,
            String reason,
            long retriedAtMs,
            String instance) {}

    enum Result {
        IN_PROGRESS,
        CONFIRMED,
        RELEASED,
        REJECTED,
        TIMED_OUT
    }

    record DeadLetter(StateView.MessagesView job, String worker, StateView.FailureView failure, long failedAtMs) {}

    record DeadLetterPage(List<DeadLetter> letters, boolean more) {}
}
