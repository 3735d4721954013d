package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.AttemptRecord;
import io.peerlink.state.v1.JobState;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.StateView.FailureView;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.StateView.RecipientView;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.Objects;
import java.util.Optional;

/** Describes the state of one job. Stateless. */
final class JobStatusReader {
    private JobStatusReader() {}

    /** Returns the job's state as the status of its message's single recipient. */
    static RecipientView recipient(String queue, JobRange row) {
        String peer = row.recipient(queue);
        long atMs = row.run().getAtMs();
        return switch (row.state()) {
            case JOB_CONFIRMED -> new RecipientView(peer, RecipientState.DELIVERED, atMs, atMs);
            case JOB_EXPIRED -> new RecipientView(peer, RecipientState.EXPIRED, atMs, 0);
            case JOB_CANCELLED -> new RecipientView(peer, RecipientState.CANCELLED, atMs, 0);
            case JOB_DEAD, JOB_FAILED ->
                new RecipientView(peer, RecipientState.FAILED, atMs, 0, Optional.of(failure(row)));
            default -> new RecipientView(peer, RecipientState.SENT, row.run().getSentAtMs(), 0);
        };
    }

    static FailureView failure(JobRange row) {
        return new FailureView(row.run().getReason(), row.run().getAttempts());
    }

    static QueueView.Job job(Rows rows, String queue, JobRange row, ByteString metadata) {
        long untilMs = row.state() == JobState.JOB_DELAYED ? row.run().getAtMs() : 0;
        if (row.state() == JobState.JOB_LEASED) {
            AttemptRecord attempt = row.lastAttempt();
            untilMs = Objects.requireNonNull(rows.get(
                            Tables.LEASES, KeyCodec.numbered(queue, attempt.getWorker(), attempt.getLeaseId())))
                    .getEndsAtMs();
        }
        return new QueueView.Job(
                state(row.state()),
                row.run().getAttempts(),
                row.run().getEarlierAttempts(),
                row.run().getHistoryList().stream()
                        .map(JobStatusReader::attempt)
                        .toList(),
                untilMs,
                row.run().getCancelRequested(),
                row.state() == JobState.JOB_BLOCKED ? row.keyHolder(rows, queue) : 0,
                metadata);
    }

    static QueueView.State state(JobState state) {
        return switch (state) {
            case JOB_BLOCKED -> QueueView.State.BLOCKED;
            case JOB_NEW, JOB_RETRY, JOB_TURN -> QueueView.State.READY;
            case JOB_DELAYED -> QueueView.State.DELAYED;
            case JOB_LEASED -> QueueView.State.LEASED;
            case JOB_CONFIRMED -> QueueView.State.CONFIRMED;
            case JOB_DEAD -> QueueView.State.DEAD;
            case JOB_FAILED -> QueueView.State.FAILED;
            case JOB_EXPIRED -> QueueView.State.EXPIRED;
            case JOB_CANCELLED -> QueueView.State.CANCELLED;
            case UNRECOGNIZED -> throw new IllegalStateException("unknown job state in the tables");
        };
    }

    private static QueueView.Attempt attempt(AttemptRecord attempt) {
        QueueView.Result result = switch (attempt.getResult()) {
            case ATTEMPT_IN_PROGRESS -> QueueView.Result.IN_PROGRESS;
            case ATTEMPT_CONFIRMED -> QueueView.Result.CONFIRMED;
            case ATTEMPT_RELEASED -> QueueView.Result.RELEASED;
            case ATTEMPT_REJECTED -> QueueView.Result.REJECTED;
            case ATTEMPT_TIMED_OUT -> QueueView.Result.TIMED_OUT;
            case UNRECOGNIZED -> throw new IllegalStateException("unknown attempt result in the tables");
        };
        return new QueueView.Attempt(
                attempt.getWorker(),
                attempt.getStartedAtMs(),
                attempt.getEndedAtMs(),
                result,
                attempt.getReason(),
                attempt.getRetriedAtMs(),
                attempt.getInstance());
    }
}
