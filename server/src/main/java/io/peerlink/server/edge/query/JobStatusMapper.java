package io.peerlink.server.edge.query;

import io.peerlink.protocol.v1.AttemptResult;
import io.peerlink.protocol.v1.JobState;
import io.peerlink.protocol.v1.JobStatus;
import io.peerlink.server.edge.protocol.MetadataMapper;
import io.peerlink.statemachine.QueueView;

/** Translates the state of a job for {@code GetStatus}. */
public final class JobStatusMapper {
    private JobStatusMapper() {}

    public static JobStatus status(QueueView.Job job) {
        boolean cancelled = job.state() == QueueView.State.CANCELLED;
        JobStatus.Builder status = JobStatus.newBuilder()
                .setState(
                        switch (job.state()) {
                            case CANCELLED -> JobState.JOB_EXPIRED;
                            case BLOCKED -> JobState.JOB_READY;
                            default -> JobState.valueOf("JOB_" + job.state());
                        })
                .setOrderKey(MetadataMapper.orderKey(job.metadata()))
                .setBlockedBy(job.blockedBy())
                .setCancelled(cancelled)
                .setCancelRequested(job.cancelRequested())
                .setAttempts(job.attempts())
                .setEarlierAttempts(job.earlierAttempts())
                .setUntilMs(job.untilMs());
        job.history()
                .forEach(attempt -> status.addHistoryBuilder()
                        .setWorker(attempt.worker())
                        .setInstance(attempt.instance())
                        .setStartedAtMs(attempt.startedAtMs())
                        .setEndedAtMs(attempt.endedAtMs())
                        .setResult(AttemptResult.valueOf("ATTEMPT_" + attempt.result()))
                        .setReason(attempt.reason())
                        .setRetriedAtMs(attempt.retriedAtMs()));
        return status.build();
    }
}
