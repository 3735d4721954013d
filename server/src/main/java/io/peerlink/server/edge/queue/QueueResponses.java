package io.peerlink.server.edge.queue;

import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.ListDeadJobsResponse;
import io.peerlink.protocol.v1.ListDeadLettersResponse;
import io.peerlink.protocol.v1.ListJobsResponse;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.QueueInfo;
import io.peerlink.protocol.v1.QueueSettings;
import io.peerlink.server.edge.protocol.FailureMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.MetadataMapper;
import io.peerlink.server.edge.query.JobStatusMapper;
import io.peerlink.statemachine.MessageRetention;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.StateView;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Translates the state of queues into responses. */
final class QueueResponses {
    private QueueResponses() {}

    static LeaseJobsResponse.Builder lease(long leaseId, Outcome.Leased lease) {
        return LeaseJobsResponse.newBuilder()
                .setLeaseId(leaseId)
                .setLeaseMs(lease.leaseMs())
                .setEndsAtMs(lease.exists() ? lease.endsAtMs() : 0)
                .setMaxAttempts(lease.maxAttempts())
                .setAfterTimeout(lease.afterTimeout());
    }

    static LeaseJobsResponse withJobs(StateView view, String queue, long leaseId, Outcome.Leased lease) {
        LeaseJobsResponse.Builder response = lease(leaseId, lease);
        NavigableMap<Long, Integer> attempts = new TreeMap<>();
        lease.jobs().forEach(range -> attempts.put(range.first(), range.attempt()));
        for (StateView.MessagesView jobs : view.queues().jobs(queue, lease.jobs())) {
            // A job can be retracted between its lease and this read.
            if (!jobs.retracted()) {
                response.addJobsBuilder()
                        .setMessages(FrameMapper.messages(jobs))
                        .setAttempt(Objects.requireNonNull(attempts.floorEntry(jobs.firstSequence()))
                                .getValue());
            }
        }
        return response.build();
    }

    static QueueInfo info(QueueView.Summary queue, int workers, MessageRetention retention) {
        return QueueInfo.newBuilder()
                .setQueue(queue.name())
                .setSettings(QueueSettings.newBuilder()
                        .setMaxAttempts(queue.settings().maxAttempts())
                        .setLeaseMs(queue.settings().leaseMs())
                        .setBlockOnDead(queue.blockOnDead())
                        .setRetentionMs(retention.ofQueue(queue.retentionMs()))
                        .setBackoffMs(queue.settings().backoffMs()))
                .setPrivate(queue.isPrivate())
                .setMembers(queue.members())
                .setWorkers(workers)
                .setReady(queue.counts().ready())
                .setDelayed(queue.counts().delayed())
                .setLeased(queue.counts().leased())
                .setDead(queue.counts().dead())
                .setSentTotal(queue.totals().sent())
                .setConfirmedTotal(queue.totals().confirmed())
                .setFailedTotal(queue.totals().failed())
                .setExpiredTotal(queue.totals().expired())
                .setCancelledTotal(queue.totals().cancelled())
                .setPaused(queue.paused())
                .setBlocked(queue.blocked())
                .setScheduled(queue.scheduled())
                .setOldestReadyAtMs(queue.oldestReadyAtMs())
                .build();
    }

    static ListJobsResponse jobs(QueueView.JobPage page, boolean withContent) {
        ListJobsResponse.Builder response = ListJobsResponse.newBuilder().setNextAfterSequence(page.nextAfter());
        for (QueueView.ListedJob job : page.jobs()) {
            Messages message = FrameMapper.messages(job.message());
            response.addJobsBuilder()
                    .setMessage(
                            withContent
                                    ? message
                                    : message.toBuilder()
                                            .clearBodies()
                                            .clearHeaders()
                                            .clearInReplyTo()
                                            .build())
                    .setBodyBytes(job.message().bodyBytes())
                    .setStatus(JobStatusMapper.status(job.status()));
        }
        return response.build();
    }

    static ListDeadLettersResponse deadLetters(QueueView.DeadLetterPage page) {
        ListDeadLettersResponse.Builder response =
                ListDeadLettersResponse.newBuilder().setMore(page.more());
        page.letters()
                .forEach(letter -> response.addDeadLettersBuilder()
                        .setMessage(FrameMapper.messages(letter.job()))
                        .setWorker(letter.worker())
                        .setFailure(FailureMapper.failure(letter.failure()))
                        .setFailedAtMs(letter.failedAtMs()));
        return response.build();
    }

    /** Maps dead letters without their bodies and headers. */
    static ListDeadJobsResponse deadJobs(QueueView.DeadLetterPage page) {
        ListDeadJobsResponse.Builder response =
                ListDeadJobsResponse.newBuilder().setMore(page.more());
        page.letters()
                .forEach(letter -> response.addJobsBuilder()
                        .setQueue(letter.job().conversation())
                        .setSequence(letter.job().firstSequence())
                        .setSender(letter.job().sender())
                        .setSentAtMs(letter.job().sentAtMs())
                        .setContentType(letter.job().contentType())
                        .setBodyBytes(letter.job().bodyBytes())
                        .setOrderKey(MetadataMapper.orderKey(letter.job().metadata()))
                        .setWorker(letter.worker())
                        .setFailure(FailureMapper.failure(letter.failure()))
                        .setFailedAtMs(letter.failedAtMs()));
        return response.build();
    }
}
