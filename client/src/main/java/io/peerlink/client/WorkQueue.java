package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.inbox.Failures;
import io.peerlink.client.outbox.PendingRequest;
import io.peerlink.client.queue.QueueWorker;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.CreateQueue;
import io.peerlink.protocol.v1.DeadLetterChange;
import io.peerlink.protocol.v1.DeadLetterSelection;
import io.peerlink.protocol.v1.GetQueueRequest;
import io.peerlink.protocol.v1.JobState;
import io.peerlink.protocol.v1.ListDeadLettersRequest;
import io.peerlink.protocol.v1.ListJobsRequest;
import io.peerlink.protocol.v1.ListScheduledRequest;
import io.peerlink.protocol.v1.PurgeJobsRequest;
import io.peerlink.protocol.v1.PurgeJobsResponse;
import io.peerlink.protocol.v1.QueueSettings;
import io.peerlink.protocol.v1.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A work queue, which leases each of its jobs to one worker at a time. Obtain it from {@link PeerLinkClient#queue}. Thread-safe.
 *
 * <p>To add a job, send a message to the queue's name. Senders and workers must be members. {@link PeerLinkClient#manage} and
 * {@link PeerLinkClient#members} work as for a group. Futures can fail with UNKNOWN_NAME, NOT_A_QUEUE or NOT_A_MEMBER.
 */
public final class WorkQueue {
    private final String name;
    private final SessionClient client;
    private final QueueWorker.Context context;

    WorkQueue(String name, SessionClient client, QueueWorker.Context context) {
        this.name = name;
        this.client = client;
        this.context = context;
    }

    /** Returns the queue's name in lower case. */
    public String name() {
        return name;
    }

    /** Creates the queue with this peer as its owner. Fails with GROUP_EXISTS, NAME_TAKEN, BAD_NAME or BAD_QUEUE_SETTINGS. */
    public CompletableFuture<Void> create(QueueOptions options) {
        return create(options, 0);
    }

    /** Like {@link #create(QueueOptions)}, with a retention as in {@link QueueUpdate#withRetention}. */
    public CompletableFuture<Void> create(QueueOptions options, Duration retention) {
        return create(options, Retentions.wire(retention));
    }

    /** Creates the queue, or joins it if it exists, so every replica can call this at startup. An existing queue keeps its settings. */
    public CompletableFuture<Void> ensure(QueueOptions options) {
        return Groups.recover(create(options), ErrorCode.GROUP_EXISTS, this::join);
    }

    private CompletableFuture<Void> create(QueueOptions options, long retentionMs) {
        long leaseMs = TimeUnit.MILLISECONDS.convert(options.lease());
        long backoffMs = TimeUnit.MILLISECONDS.convert(options.backoff());
        // On the wire, 0 would select the default.
        if (options.maxAttempts() < 1 || leaseMs < 1 || backoffMs < 1) {
            return CompletableFuture.failedFuture(new PeerLinkException(
                    ErrorCode.BAD_QUEUE_SETTINGS,
                    "the attempt limit, lease and backoff must be positive",
                    "Start from QueueOptions.defaults().",
                    false));
        }
        if (name.length() > SessionClient.NAME_LENGTH_MAX) {
            return CompletableFuture.failedFuture(PendingRequest.badName());
        }
        return client.submit(Request.newBuilder()
                .setCreateQueue(CreateQueue.newBuilder()
                        .setQueue(name)
                        .setPrivate(options.isPrivate())
                        .setSettings(QueueSettings.newBuilder()
                                .setMaxAttempts(options.maxAttempts())
                                .setLeaseMs(leaseMs)
                                .setRetentionMs(retentionMs)
                                .setBlockOnDead(options.blockOnDead())
                                .setBackoffMs(backoffMs)))
                .build());
    }

    /** Joins the queue like {@link PeerLinkClient#joinGroup}, but also succeeds if this peer is already a member. */
    public CompletableFuture<Void> join() {
        return Groups.joinUnlessMember(client, name);
    }

    /** Leaves the queue. Fails with LAST_OWNER. */
    public CompletableFuture<Void> leave() {
        return client.leaveGroup(name).thenApply(change -> null);
    }

    /** Returns the queue's settings and counts. */
    public CompletableFuture<QueueInfo> info() {
        return queries()
                .call(Rpc.GET_QUEUE, GetQueueRequest.newBuilder().setQueue(name).build())
                .thenApply(ViewMapper::queue);
    }

    /** Returns how long finished jobs are kept, or empty if the routers are too old to report it. */
    public CompletableFuture<Optional<Duration>> retention() {
        return queries()
                .call(Rpc.GET_QUEUE, GetQueueRequest.newBuilder().setQueue(name).build())
                .thenApply(info -> Retentions.of(info.getSettings().getRetentionMs()));
    }

    /** Changes settings, and returns the result. Fails with BAD_QUEUE_SETTINGS. Owners and admins only (ROLE_TOO_LOW). */
    public CompletableFuture<QueueInfo> update(QueueUpdate update) {
        return queries().call(Rpc.UPDATE_QUEUE, update.of(name)).thenApply(ViewMapper::queue);
    }

    /** Stops leasing jobs. The queue still accepts jobs, and running jobs can finish. Fails like {@link #update}. */
    public CompletableFuture<QueueInfo> pause() {
        return update(QueueUpdate.none().withPaused(true));
    }

    /** Leases jobs again after {@link #pause}. */
    public CompletableFuture<QueueInfo> resume() {
        return update(QueueUpdate.none().withPaused(false));
    }

    /**
     * Returns one page of the jobs in a state, oldest first. Paging is as in {@link #deadLetters}.
     *
     * @param state READY, DELAYED or LEASED; the call fails with BAD_REQUEST for another state
     */
    public CompletableFuture<Page<QueuedJob>> jobs(JobStatus.State state, String cursor, int limit) {
        JobState listed = switch (state) {
            case READY -> JobState.JOB_READY;
            case DELAYED -> JobState.JOB_DELAYED;
            case LEASED -> JobState.JOB_LEASED;
            default -> JobState.JOB_STATE_UNSPECIFIED;
        };
        return list(listed, cursor, limit);
    }

    /** Returns one page of the jobs that wait for an earlier job of their order key. Paging is as in {@link #deadLetters}. */
    public CompletableFuture<Page<QueuedJob>> blocked(String cursor, int limit) {
        return list(JobState.JOB_BLOCKED, cursor, limit);
    }

    private CompletableFuture<Page<QueuedJob>> list(JobState listed, String cursor, int limit) {
        ListJobsRequest request = ListJobsRequest.newBuilder()
                .setQueue(name)
                .setState(listed)
                .setAfterSequence(cursor.isEmpty() ? 0 : Long.parseUnsignedLong(cursor))
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries()
                .call(Rpc.LIST_JOBS, request)
                .thenApply(page -> new Page<>(
                        page.getJobsList().stream()
                                .map(job -> new QueuedJob(
                                        HistoryMessage.first(job.getMessage(), Opener.none()),
                                        ViewMapper.job(name, job.getStatus())))
                                .toList(),
                        page.getNextAfterSequence() == 0 ? "" : Long.toString(page.getNextAfterSequence())));
    }

    /** Returns one page of all senders' scheduled jobs, oldest first. Paging is as in {@link #deadLetters}. */
    public CompletableFuture<Page<ScheduledJob>> scheduled(String cursor, int limit) {
        ListScheduledRequest request = ListScheduledRequest.newBuilder()
                .setConversation(name)
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries()
                .call(Rpc.LIST_SCHEDULED_JOBS, request)
                .thenApply(page -> new Page<>(
                        page.getScheduledList().stream()
                                .map(job -> new ScheduledJob(job.getSender(), ViewMapper.schedule(job)))
                                .toList(),
                        page.getCursor()));
    }

    /**
     * Cancels all ready, blocked, delayed and scheduled jobs, and returns their number like {@link #retry()}. Running jobs and dead letters stay.
     */
    public CompletableFuture<Long> purgeWaiting() {
        return queries()
                .call(
                        Rpc.PURGE_JOBS,
                        PurgeJobsRequest.newBuilder().setQueue(name).build())
                .thenApply(PurgeJobsResponse::getCount);
    }

    /** Starts a worker with {@link WorkOptions#defaults()}. */
    public Worker work(JobHandler handler) {
        return work(WorkOptions.defaults(), handler);
    }

    /**
     * Starts a worker. It needs no subscription, and a client can run several. A lost lease, and an error that stops the worker,
     * are reported to {@link ErrorListener#failed}.
     */
    public Worker work(WorkOptions options, JobHandler handler) {
        return QueueWorker.start(name, options, Objects.requireNonNull(handler), context);
    }

    /**
     * Returns one page of dead letters, oldest first.
     *
     * @param cursor empty for the first page, and otherwise {@link Page#cursor}
     * @param limit the maximum number of entries, up to 1,000; 0 means 100
     * @throws IllegalArgumentException if the cursor is malformed or the limit is negative
     */
    public CompletableFuture<Page<DeadLetter>> deadLetters(String cursor, int limit) {
        ListDeadLettersRequest request = ListDeadLettersRequest.newBuilder()
                .setQueue(name)
                .setAfterSequence(cursor.isEmpty() ? 0 : Long.parseUnsignedLong(cursor))
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries().call(Rpc.LIST_DEAD_LETTERS, request).thenApply(page -> {
            List<DeadLetter> letters = page.getDeadLettersList().stream()
                    .map(letter -> new DeadLetter(
                            HistoryMessage.first(letter.getMessage(), Opener.none()),
                            letter.getWorker(),
                            Failures.of(letter.getFailure()),
                            Instant.ofEpochMilli(letter.getFailedAtMs())))
                    .toList();
            boolean more = page.getMore() && !letters.isEmpty();
            return new Page<>(
                    letters,
                    more ? Long.toString(letters.getLast().message().id().sequence()) : "");
        });
    }

    /**
     * Makes all dead letters available again with a new attempt count, and returns their number. After a failover during the
     * call, the number can be too low. Owners and admins only (ROLE_TOO_LOW).
     */
    public CompletableFuture<Long> retry() {
        return change(Rpc.RETRY_DEAD_LETTERS, 0, 0, 0);
    }

    /** Retries one dead letter. Returns 0 if the job is not a dead letter. Fails with BAD_ID for another queue's job. */
    public CompletableFuture<Long> retry(MessageId id) {
        return change(Rpc.RETRY_DEAD_LETTERS, id);
    }

    /** Discards all dead letters, and returns their number like {@link #retry()}. Their state stays FAILED. */
    public CompletableFuture<Long> purge() {
        return change(Rpc.PURGE_DEAD_LETTERS, 0, 0, 0);
    }

    /** Discards one dead letter. Returns 0 if the job is not a dead letter. Fails with BAD_ID for another queue's job. */
    public CompletableFuture<Long> purge(MessageId id) {
        return change(Rpc.PURGE_DEAD_LETTERS, id);
    }

    private CompletableFuture<Long> change(Rpc<DeadLetterSelection, DeadLetterChange> rpc, MessageId id) {
        return id.conversation().equals(name)
                ? change(rpc, id.sequence(), id.sequence(), 0)
                : CompletableFuture.failedFuture(new PeerLinkException(
                        ErrorCode.BAD_ID,
                        id + " is not a job of queue " + name,
                        "Use the queue that the id names.",
                        false));
    }

    private CompletableFuture<Long> change(
            Rpc<DeadLetterSelection, DeadLetterChange> rpc, long first, long last, long changed) {
        DeadLetterSelection selection = DeadLetterSelection.newBuilder()
                .setQueue(name)
                .setFirstSequence(first)
                .setLastSequence(last)
                .build();
        return queries()
                .call(rpc, selection)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        changed == 0 ? failure : Reads.failedAfter(changed + " dead letters were changed", failure)))
                .thenCompose(change -> change.getNextSequence() > first
                        ? change(rpc, change.getNextSequence(), last, changed + change.getCount())
                        : CompletableFuture.completedFuture(changed + change.getCount()));
    }

    private Queries queries() {
        return context.session().queries();
    }
}
