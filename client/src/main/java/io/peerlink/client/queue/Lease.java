package io.peerlink.client.queue;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.Session;
import io.peerlink.protocol.v1.ExtendLeaseRequest;
import io.peerlink.protocol.v1.ExtendLeaseResponse;
import io.peerlink.protocol.v1.JobResult;
import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.SettleJobsRequest;
import io.peerlink.protocol.v1.SettleJobsResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One lease of a worker. It extends itself while it has unfinished jobs, and reports their results in batches, one call at a
 * time. The worker's lock guards it.
 *
 * <p>The lease counts as valid from the time at which the request that granted or extended it was <i>sent</i>. A response may
 * have waited while the process was paused, so its arrival proves nothing.
 */
final class Lease {
    /**
     * The result of one job.
     *
     * @param action the result to send, with its first sequence and count not yet set
     * @param settled completes when the routers have answered
     */
    record Result(long sequence, JobResult action, CompletableFuture<Void> settled) {}

    private final QueueWorker worker;
    private final String queue;
    private final Session session;
    private final long id;
    private final int maxAttempts;
    private final boolean afterTimeout;
    /** The lease time minus 10% for clock drift. */
    private final long trustedNanos;

    private final long grantedAtMs;
    private final long receivedNanos;

    private long validUntilNanos;
    private volatile long extensionSentNanos;
    /** The jobs that wait for the handler or are running. */
    private int unfinished;

    private List<Result> unsent = new ArrayList<>();
    private int sent;
    private boolean lost;
    private boolean lossReported;
    private boolean ended;
    private @Nullable Future<?> extension;
    private @Nullable Future<?> settlement;

    Lease(QueueWorker worker, String queue, Session session, LeaseJobsResponse granted, long requestedNanos) {
        this.worker = worker;
        this.queue = queue;
        this.session = session;
        this.id = granted.getLeaseId();
        this.maxAttempts = granted.getMaxAttempts();
        this.afterTimeout = granted.getAfterTimeout();
        this.trustedNanos = TimeUnit.MILLISECONDS.toNanos(granted.getLeaseMs()) / 10 * 9;
        this.grantedAtMs = granted.getEndsAtMs() - granted.getLeaseMs();
        this.receivedNanos = session.nanoTime();
        this.validUntilNanos = requestedNanos + trustedNanos;
        this.unfinished = granted.getJobsList().stream()
                .mapToInt(jobs -> jobs.getMessages().getBodiesCount())
                .sum();
    }

    int maxAttempts() {
        return maxAttempts;
    }

    /** Returns true if the previous lease of this lease's only job timed out. */
    boolean isAfterTimeout() {
        return afterTimeout;
    }

    long receivedNanos() {
        return receivedNanos;
    }

    /** Blocks a handler while it is unknown whether the lease still holds its job, as after a pause or during an outage. */
    void awaitCertainty(LeasedJob job) {
        worker.await(() -> job.isAborted() || job.isFinished() || validUntilNanos - session.nanoTime() > 0);
    }

    /** See {@link QueueWorker#mayWait}. */
    boolean mayWait(LeasedJob job, long untilNanos) {
        return worker.mayWait(job, untilNanos);
    }

    boolean isLost() {
        return lost;
    }

    /** Returns true if the lease has certainly not timed out. */
    boolean isValid() {
        return !lost && validUntilNanos - session.nanoTime() > 0;
    }

    /** Returns true if the leader's clock has certainly passed this time. */
    boolean isPast(Instant time) {
        return Instant.ofEpochMilli(grantedAtMs)
                .plusNanos(session.nanoTime() - receivedNanos)
                .isAfter(time);
    }

    void scheduleExtension() {
        extension = session.timer(
                Math.max(0, (validUntilNanos - session.nanoTime()) / 3), () -> worker.update(this::extend));
    }

    private void extend() {
        if (ended) {
            return;
        }
        CompletableFuture<ExtendLeaseResponse> call = session.calls().urgentCall(Rpc.EXTEND_LEASE, () -> {
            extensionSentNanos = session.nanoTime();
            return ExtendLeaseRequest.newBuilder()
                    .setQueue(queue)
                    .setLeaseId(id)
                    .build();
        });
        extension = call;
        call.whenComplete((response, failure) -> worker.update(() -> {
            if (response != null) {
                response.getCancelledList().forEach(worker::cancel);
            }
            extended(failure);
        }));
    }

    private void extended(@Nullable Throwable failure) {
        extension = null;
        if (ended) {
            return;
        }
        if (failure == null) {
            validUntilNanos = extensionSentNanos + trustedNanos;
            scheduleExtension();
            return;
        }
        lost = true;
        // With no unfinished jobs, the lease may simply have ended because its last result was committed.
        if (unfinished > 0 && failure instanceof PeerLinkException error && error.code() != ErrorCode.CLIENT_CLOSED) {
            reportLoss();
            // After another refusal, such as NOT_A_MEMBER, results still count until the lease ends.
            long leftNanos = error.code() == ErrorCode.LEASE_LOST ? 0 : validUntilNanos - session.nanoTime();
            extension = session.timer(
                    Math.max(0, leftNanos), () -> worker.update(() -> worker.abortJobsOf(this, lossError())));
        }
    }

    /** Queues the result of one job. */
    void finish(Result result) {
        unfinished--;
        unsent.add(result);
        worker.resultsChanged(1, this);
    }

    /** Sends the queued results, unless a call is in progress. */
    void flush() {
        if (sent > 0 || unsent.isEmpty()) {
            return;
        }
        List<Result> batch = unsent;
        unsent = new ArrayList<>();
        sent = batch.size();
        if (ended) {
            settled(batch, null, new CancellationException());
            return;
        }
        SettleJobsRequest request = request(batch);
        CompletableFuture<SettleJobsResponse> call = session.calls().call(Rpc.SETTLE_JOBS, () -> request);
        settlement = call;
        call.whenComplete((response, failure) -> worker.update(() -> settled(batch, response, failure)));
    }

    private SettleJobsRequest request(List<Result> batch) {
        batch.sort(Comparator.comparingLong(Result::sequence));
        SettleJobsRequest.Builder request =
                SettleJobsRequest.newBuilder().setQueue(queue).setLeaseId(id);
        int first = 0;
        for (int next = 1; next <= batch.size(); next++) {
            Result head = batch.get(first);
            if (next == batch.size()
                    || batch.get(next).sequence() != head.sequence() + (next - first)
                    || !batch.get(next).action().equals(head.action())) {
                request.addResults(head.action().toBuilder()
                        .setFirstSequence(head.sequence())
                        .setCount(next - first));
                first = next;
            }
        }
        return request.build();
    }

    private void settled(List<Result> batch, @Nullable SettleJobsResponse response, @Nullable Throwable failure) {
        sent = 0;
        settlement = null;
        Set<Long> lostJobs = response == null ? Set.of() : new HashSet<>(response.getLostList());
        if (!lostJobs.isEmpty()) {
            reportLoss();
        }
        worker.callBack(() -> batch.forEach(result -> {
            if (failure != null) {
                result.settled()
                        .completeExceptionally(new PeerLinkException(
                                ErrorCode.OUTCOME_UNKNOWN,
                                "no response to the result of job " + queue + "/" + result.sequence(),
                                "Query the job's status.",
                                false,
                                failure));
            } else if (lostJobs.contains(result.sequence())) {
                result.settled().completeExceptionally(lossError());
            } else {
                result.settled().complete(null);
            }
        }));
        worker.resultsChanged(-batch.size(), this);
        if (unfinished == 0 && unsent.isEmpty()) {
            end();
            worker.remove(this);
        }
    }

    /** Stops extending, and gives up on the results that have no response yet. */
    void end() {
        ended = true;
        // A call in progress ends by itself. Cancelling would reset its stream, which routers limit per connection.
        if (extension != null && !(extension instanceof CompletableFuture)) {
            extension.cancel(false);
        }
        if (settlement != null) {
            settlement.cancel(false);
        }
    }

    private void reportLoss() {
        if (!lossReported) {
            lossReported = true;
            worker.report(lossError());
        }
    }

    private PeerLinkException lossError() {
        return new PeerLinkException(
                ErrorCode.LEASE_LOST,
                "a lease on queue " + queue + " ended before its jobs were settled",
                "Another worker may run the jobs. Use a longer lease if this worker is often paused or disconnected.",
                false);
    }
}
