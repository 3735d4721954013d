package io.peerlink.server.edge.query;

import io.peerlink.protocol.v1.AttemptResult;
import io.peerlink.protocol.v1.JobState;
import io.peerlink.protocol.v1.JobStatus;
import io.peerlink.statemachine.QueueView;

/** Translates the state of a job for {@code GetStatus}. */
final class JobStatusMapper {
    private JobStatusMapper() {}

    static JobStatus status(QueueView.Job job) {
        JobStatus.Builder status = JobStatus.newBuilder()
                .setState(JobState.valueOf("JOB_" + job.state()))
                .setAttempts(job.attempts())
                .setEarlierAttempts(job.earlierAttempts())
                .setUntilMs(job.untilMs());
        job.history()
                .forEach(attempt -> status.addHistoryBuilder()
                        .setWorker(attempt.worker())
                        .setStartedAtMs(attempt.startedAtMs())
                        .setEndedAtMs(attempt.endedAtMs())
                        .setResult(AttemptResult.valueOf("ATTEMPT_" + attempt.result()))
                        .setReason(attempt.reason())
                        .setRetriedAtMs(attempt.retriedAtMs()));
        return status.build();
    }
}
