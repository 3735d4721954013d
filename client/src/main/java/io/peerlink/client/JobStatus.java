package io.peerlink.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a job. See {@link MessageStatus#job}.
 *
 * @param state the current state
 * @param attempts the attempts since the job was sent or last retried as a dead letter, including one in progress
 * @param history the last 10 attempts, oldest first
 * @param until when a DELAYED job becomes available, or when the lease of a LEASED job ends
 * @param cancelRequested true if the job is LEASED, and ends as CANCELLED unless its worker confirms it
 * @param blockedBy the job that holds this job's order key, if this job is READY but cannot be leased yet
 * @param orderKey the job's {@linkplain OutgoingMessage#withOrderKey order key}, if it has one
 */
public record JobStatus(
        State state,
        int attempts,
        List<Attempt> history,
        Optional<Instant> until,
        boolean cancelRequested,
        Optional<MessageId> blockedBy,
        Optional<String> orderKey) {
    /** Copies the list. */
    public JobStatus {
        history = List.copyOf(history);
    }

    /** Returns the worker of the latest attempt, or empty if there was none. */
    public Optional<String> worker() {
        return history.isEmpty()
                ? Optional.empty()
                : Optional.of(history.getLast().worker());
    }

    /** The state of a job. */
    public enum State {
        /** Available to a worker, unless it is {@linkplain JobStatus#blockedBy blocked}. */
        READY,
        /** Waiting for a retry. */
        DELAYED,
        /** Held by a worker. */
        LEASED,
        /** Completed by a worker. */
        CONFIRMED,
        /** Failed, and kept as a dead letter. */
        DEAD,
        /** Failed, and purged or dropped with its queue. */
        FAILED,
        /** The job's time to live ended before a worker confirmed it. */
        EXPIRED,
        /** Cancelled before a worker confirmed it. */
        CANCELLED
    }

    /** How an attempt ended. */
    public enum Result {
        /** The worker still holds the job. */
        IN_PROGRESS,
        /** The worker finished the job. */
        CONFIRMED,
        /** The handler threw, or asked for a retry. */
        RELEASED,
        /** The worker rejected the job. */
        REJECTED,
        /** The lease ended without a result. */
        TIMED_OUT
    }

    /**
     * One attempt at a job.
     *
     * @param worker the worker's name
     * @param startedAt when the job was leased
     * @param endedAt empty while the attempt is in progress
     * @param result how it ended
     * @param reason why it failed, or an empty string
     * @param instance the worker's {@linkplain WorkOptions#withInstance instance label}, or an empty string
     */
    public record Attempt(
            String worker,
            Instant startedAt,
            Optional<Instant> endedAt,
            Result result,
            String reason,
            String instance) {}
}
