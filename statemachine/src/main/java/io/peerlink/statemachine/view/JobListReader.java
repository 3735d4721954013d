package io.peerlink.statemachine.view;

import io.peerlink.state.v1.JobState;
import io.peerlink.state.v1.QueueRecord;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one page of a queue's unfinished jobs in one state. An instance serves one call. */
final class JobListReader {
    /** The maximum number of rows of expired or cancelled jobs that one page skips between new jobs. */
    private static final int SKIPPED_MAX = 1_000;

    private final Rows rows;
    private final MessageReader messages;
    private final String queue;
    private final QueueRecord record;

    JobListReader(Rows rows, MessageReader messages, String queue) {
        this.rows = rows;
        this.messages = messages;
        this.queue = queue;
        this.record = Objects.requireNonNullElse(
                rows.get(Tables.QUEUES, KeyCodec.name(queue)), QueueRecord.getDefaultInstance());
    }

    QueueView.JobPage read(QueueView.State state, long afterSequence, int jobsMax) {
        List<QueueView.ListedJob> jobs = new ArrayList<>();
        long bytes = 0;
        int skipped = 0;
        long next = Math.min(afterSequence, Long.MAX_VALUE - 1) + 1;
        for (JobRange row = find(state, next); row != null; row = find(state, next)) {
            if (JobStatusReader.state(row.state()) != state) {
                next = row.last() + 1;
                if (++skipped == SKIPPED_MAX) {
                    return new QueueView.JobPage(jobs, row.last());
                }
                continue;
            }
            for (next = Math.max(next, row.first()); next <= row.last(); next++) {
                if (jobs.size() == jobsMax || bytes >= StateView.HISTORY_BODY_BYTES_MAX) {
                    return new QueueView.JobPage(jobs, next - 1);
                }
                StateView.MessagesView job =
                        Objects.requireNonNull(messages.find(queue, next)).view(next);
                QueueView.Job status = JobStatusReader.job(rows, queue, row, job.metadata());
                jobs.add(new QueueView.ListedJob(SnapshotQueueView.withExpiry(job, row), status));
                bytes += job.bodyBytes() + job.metadata().size() + row.run().getSerializedSize();
            }
        }
        return new QueueView.JobPage(jobs, 0);
    }

    /** Returns the next row that may have jobs in this state. */
    private @Nullable JobRange find(QueueView.State state, long from) {
        return switch (state) {
            case READY ->
                Stream.of(
                                indexed(
                                        JobState.JOB_RETRY,
                                        record.getRetryJobs(),
                                        Math.max(from, record.getRetryFrom())),
                                indexed(JobState.JOB_TURN, record.getTurnJobs(), from),
                                JobRange.findNew(rows, queue, record, from))
                        .filter(Objects::nonNull)
                        .min(Comparator.comparingLong(JobRange::first))
                        .orElse(null);
            case BLOCKED ->
                indexed(JobState.JOB_BLOCKED, record.getBlockedJobs(), Math.max(from, record.getBlockedFrom()));
            case DELAYED -> indexed(JobState.JOB_DELAYED, record.getDelayedJobs(), from);
            case LEASED -> indexed(JobState.JOB_LEASED, record.getLeasedJobs(), from);
            default -> throw new IllegalArgumentException("no list of " + state + " jobs");
        };
    }

    private @Nullable JobRange indexed(JobState state, long count, long from) {
        return count == 0 ? null : JobRange.findIn(rows, queue, state, from, Long.MAX_VALUE);
    }
}
