package io.peerlink.client.queue;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.Job;
import io.peerlink.client.JobHandler;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.WorkOptions;
import io.peerlink.client.Worker;
import io.peerlink.client.callback.Listeners;
import io.peerlink.client.inbox.MessageForm;
import io.peerlink.client.inbox.Replies;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.Session;
import io.peerlink.protocol.v1.CancelledJob;
import io.peerlink.protocol.v1.ExtendLeaseRequest;
import io.peerlink.protocol.v1.JobAction;
import io.peerlink.protocol.v1.JobResult;
import io.peerlink.protocol.v1.LeaseJobsRequest;
import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.LeasedJobs;
import io.peerlink.protocol.v1.SettleJobsRequest;
import io.peerlink.protocol.v1.SettleJobsResponse;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Leases jobs up to its capacity, and runs the handler on them.
 *
 * <p>One LeaseJobs call is open at a time, and it overlaps the reports of earlier results. Responses and timers arrive on the session
 * thread, so busy handlers cannot delay an extension. Every change of state goes through {@link #update}. Guarded by itself; application
 * code runs without the lock.
 */
public final class QueueWorker implements Worker {
    private static final SecureRandom LEASE_IDS = new SecureRandom();
    /** Shorter than the default lease, so that a job which arrives late in the wait can start without an extension. */
    private static final int WAIT_MILLIS = 20_000;

    private static final int LEASE_JOBS_MAX = 1_000;
    private static final long READY_BYTES_MAX = 8L << 20;
    /** The worker stops leasing while its unacknowledged results reach this multiple of its capacity. */
    private static final int RESULTS_PER_SLOT_MAX = 4;

    private static final Duration PAUSE_AFTER_ERROR = Duration.ofSeconds(1);
    private static final Duration ARRIVAL_EXTENSION_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);
    private static final long EXIT_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * A worker's dependencies on its client.
     *
     * @param callbacks runs each task independently of the others
     * @param errors called on the thread of a failed handler
     * @param report passes an error to the application without blocking
     */
    public record Context(
            Session session,
            Executor callbacks,
            ErrorListener errors,
            Consumer<PeerLinkException> report,
            Replies replies) {}

    /** One handler call. */
    private record Run(
            LeasedJob job, long startedNanos, @Nullable Future<?> timeLimit) {}

    private final String queue;
    private final WorkOptions options;
    private final JobHandler handler;
    private final Context context;
    private final Session session;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CountDownLatch finished = new CountDownLatch(1);

    private final ArrayDeque<LeasedJob> ready = new ArrayDeque<>();
    private final Set<Lease> leases = new HashSet<>();
    private final ArrayDeque<Lease> toFlush = new ArrayDeque<>();
    private final Map<Thread, Run> running = new HashMap<>();
    /** Its waiting jobs take no slot, so that a handler which outlives its lease does not hold up other keys. */
    private final OrderKeys keys = new OrderKeys();

    private final PrefetchWindow prefetch;
    private long readyBytes;
    private int results;
    /** Tasks on the callback executor that run jobs, started or not. */
    private int runners;

    private long leaseId;
    private volatile long requestedNanos;
    private @Nullable CompletableFuture<LeaseJobsResponse> leasing;
    private @Nullable CompletableFuture<SettleJobsResponse> returning;
    private @Nullable Future<?> closeTimer;
    private @Nullable PeerLinkException error;
    private Runnable unregister = () -> {};
    private @Nullable Runnable unwatch;
    /** The time after which no reply may wait. It is set by the first close from outside a handler. */
    private @Nullable Long repliesEndNanos;

    private boolean pausing;
    private boolean closing;
    private boolean abandonedHandlers;
    private boolean watchingPrefetch;
    private boolean extendingArrival;

    private QueueWorker(String queue, WorkOptions options, JobHandler handler, Context context) {
        this.queue = queue;
        this.options = options;
        this.prefetch = new PrefetchWindow(options.prefetch());
        this.handler = handler;
        this.context = context;
        this.session = context.session();
    }

    public static Worker start(String queue, WorkOptions options, JobHandler handler, Context context) {
        QueueWorker worker = new QueueWorker(queue, options, handler, context);
        worker.update(worker::stopWithSession);
        return worker;
    }

    private void stopWithSession() {
        unregister = session.calls()
                .onClose(cause -> update(() -> {
                    failed(cause);
                    running.values().forEach(run -> run.job().abort(cause));
                }));
    }

    /** Applies a state change under the lock, and then starts any work that has become possible. */
    synchronized void update(Runnable change) {
        change.run();
        advance();
        notifyAll();
    }

    /** Blocks until a change makes the condition true, for at most the request timeout. */
    synchronized void await(BooleanSupplier condition) {
        long deadline = session.requestDeadline();
        while (!condition.getAsBoolean()) {
            long leftNanos = deadline - session.requestClock();
            if (leftNanos <= 0) {
                throw new PeerLinkException(
                        ErrorCode.UNAVAILABLE,
                        "no leader confirmed the lease within the request timeout",
                        "Try again later.",
                        true);
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new PeerLinkException(ErrorCode.INTERRUPTED, "interrupted while waiting", "", true, e);
            }
        }
    }

    /** Returns true if the job's refused reply may wait until this time. If a close forbids that, it returns the job to the queue. */
    synchronized boolean mayWait(LeasedJob job, long untilNanos) {
        if (repliesEndNanos != null && untilNanos - repliesEndNanos > 0 && !job.isFinished()) {
            update(() -> abortAndGiveBack(job));
        }
        return !job.isAborted() && !job.isFinished();
    }

    private void advance() {
        while (!ready.isEmpty() && (mustReturn(ready.element()) || keys.isHeld(ready.element()))) {
            LeasedJob job = take();
            if (mustReturn(job)) {
                giveBack(job);
            } else {
                keys.addWaiting(job);
            }
        }
        keys.removeWaiting(this::mustReturn).forEach(QueueWorker::giveBack);
        int capacity = options.concurrency() + prefetch.size();
        while (!ready.isEmpty() && ready.size() + running.size() > capacity) {
            LeasedJob job = ready.removeLast();
            readyBytes -= job.bytes();
            giveBack(job);
        }
        for (Lease lease = toFlush.poll(); lease != null; lease = toFlush.poll()) {
            lease.flush();
        }
        if (closing) {
            finishClosing();
            return;
        }
        while (canStart() && runners < Math.min(options.concurrency(), running.size() + ready.size())) {
            runners++;
            context.callbacks().execute(this::runJobs);
        }
        watchPrefetch();
        int room = capacity - ready.size() - running.size();
        if (leasing == null
                && !pausing
                && room >= Math.max(1, prefetch.size() / 2)
                && readyBytes < READY_BYTES_MAX
                && keys.waiting() < capacity
                && results < RESULTS_PER_SLOT_MAX * capacity) {
            lease(Math.min(room, LEASE_JOBS_MAX));
        }
    }

    /** Shrinks the prefetch if a job waits for a whole period, so that an idle worker can take it. */
    private void watchPrefetch() {
        if (watchingPrefetch || ready.isEmpty() || prefetch.size() == 0) {
            return;
        }
        watchingPrefetch = true;
        prefetch.beginPeriod();
        long beganNanos = session.nanoTime();
        session.after(
                Duration.ofNanos(PrefetchWindow.PERIOD_NANOS),
                () -> update(() -> {
                    watchingPrefetch = false;
                    if (!ready.isEmpty() && ready.element().lease().receivedNanos() - beganNanos <= 0) {
                        prefetch.shrink();
                    }
                }));
    }

    private static void giveBack(LeasedJob job) {
        job.lease().finish(job.giveBack());
    }

    private boolean mustReturn(LeasedJob job) {
        return closing || job.lease().isLost() || job.lease().isPast(job.expiresAt());
    }

    /**
     * Returns true if the next job can start. A job whose lease may have expired waits for the pending extension. A job that may have
     * crashed another worker waits until earlier results are committed, because a crash would lose them.
     */
    private boolean canStart() {
        return !ready.isEmpty()
                && !mustReturn(ready.element())
                && !keys.isHeld(ready.element())
                && ready.element().lease().isValid()
                && (results == 0
                        || options.prefetch() == 0
                        || !ready.element().lease().isAfterTimeout());
    }

    private LeasedJob take() {
        LeasedJob job = ready.remove();
        readyBytes -= job.bytes();
        return job;
    }

    private void lease(int jobs) {
        leaseId = LEASE_IDS.nextLong() | 1;
        LeaseJobsRequest request = LeaseJobsRequest.newBuilder()
                .setInstance(options.instance())
                .setQueue(queue)
                .setLeaseId(leaseId)
                .setJobsMax(jobs)
                .setWaitMs(WAIT_MILLIS)
                .setNoPrefetch(options.prefetch() == 0)
                .build();
        CompletableFuture<LeaseJobsResponse> call = session.calls()
                .call(
                        Rpc.LEASE_JOBS,
                        () -> {
                            requestedNanos = session.nanoTime();
                            return request;
                        },
                        () -> update(this::extendArrivingLease));
        leasing = call;
        call.whenComplete((response, failure) -> update(() -> leased(response, failure)));
    }

    /** Extends a lease whose response is still arriving. On a slow link, the download can outlast the lease. */
    private void extendArrivingLease() {
        if (extendingArrival) {
            return;
        }
        extendingArrival = true;
        ExtendLeaseRequest request = ExtendLeaseRequest.newBuilder()
                .setQueue(queue)
                .setLeaseId(leaseId)
                .build();
        session.calls()
                .urgentCall(Rpc.EXTEND_LEASE, () -> request)
                .whenComplete((response, failure) ->
                        session.after(ARRIVAL_EXTENSION_INTERVAL, () -> update(() -> extendingArrival = false)));
    }

    private void leased(@Nullable LeaseJobsResponse response, @Nullable Throwable failure) {
        leasing = null;
        if (response != null) {
            accept(response);
        } else if (failure instanceof PeerLinkException refusal) {
            failed(refusal);
        } else {
            returnCancelledLease();
        }
    }

    private void accept(LeaseJobsResponse response) {
        if (response.getJobsCount() == 0) {
            return;
        }
        if (!response.getJobsList().stream()
                .allMatch(jobs ->
                        jobs.getMessages().getBodiesCount() > 0 && MessageForm.isWellFormed(jobs.getMessages()))) {
            failed(new PeerLinkException(
                    ErrorCode.PROTOCOL_VIOLATION, "the router returned malformed jobs", "", false));
            return;
        }
        Lease lease = new Lease(this, queue, session, response, requestedNanos);
        leases.add(lease);
        if (unwatch == null) {
            // Only a granted lease shows that the credential has the scope to watch. Without it, the router would end
            // the session.
            unwatch = session.watchCancelledJobs(this::onCancelled);
        }
        for (LeasedJobs jobs : response.getJobsList()) {
            for (int offset = 0; offset < jobs.getMessages().getBodiesCount(); offset++) {
                LeasedJob job = new LeasedJob(lease, jobs, offset, context.replies());
                ready.add(job);
                readyBytes += job.bytes();
            }
        }
        lease.scheduleExtension();
    }

    private void failed(PeerLinkException refusal) {
        if (error != null) {
            return;
        }
        if (refusal.code() != ErrorCode.CLIENT_CLOSED) {
            report(refusal);
        }
        if (refusal.code() == ErrorCode.INTERNAL) {
            pausing = true;
            session.after(PAUSE_AFTER_ERROR, () -> update(() -> pausing = false));
        } else {
            error = refusal;
            closing = true;
        }
    }

    /** Returns the jobs of a cancelled lease call, because the routers may have granted the lease just before the cancellation. */
    private void returnCancelledLease() {
        SettleJobsRequest request = SettleJobsRequest.newBuilder()
                .setQueue(queue)
                .setLeaseId(leaseId)
                .addResults(JobResult.newBuilder().setAction(JobAction.JOB_RETURN))
                .build();
        CompletableFuture<SettleJobsResponse> call = session.calls().call(Rpc.SETTLE_JOBS, () -> request);
        returning = call;
        call.whenComplete((response, failure) -> update(() -> returning = null));
    }

    private void runJobs() {
        for (LeasedJob job = next(null); job != null; ) {
            Throwable failure = null;
            try {
                handler.onJob(job);
            } catch (Throwable e) {
                failure = e;
                reportHandler(job, e);
            }
            job = next(failure);
        }
    }

    /** Records the result of the previous job, and takes the next one. Returns null if the calling runner must end. */
    private synchronized @Nullable LeasedJob next(@Nullable Throwable failure) {
        Thread thread = Thread.currentThread();
        // An interrupt, by the handler or by this worker, must not fail the next job.
        Thread.interrupted();
        Run previous = running.remove(thread);
        if (previous != null) {
            finish(previous, failure);
        }
        LeasedJob job = canStart() ? take() : null;
        if (job == null) {
            runners--;
        } else {
            Future<?> timeLimit = options.timeLimit()
                    .map(limit -> session.timer(limit.toNanos(), () -> update(() -> timeOut(thread, job, limit))))
                    .orElse(null);
            keys.hold(job);
            running.put(thread, new Run(job, session.nanoTime(), timeLimit));
        }
        advance();
        return job;
    }

    private void finish(Run run, @Nullable Throwable failure) {
        if (run.timeLimit() != null) {
            run.timeLimit().cancel(false);
        }
        prefetch.finished(session.nanoTime() - run.startedNanos(), ready.isEmpty());
        if (!run.job().isFinished()) {
            run.job().lease().finish(run.job().finish(failure));
        }
        List<LeasedJob> unblocked = keys.release(run.job());
        for (int i = unblocked.size() - 1; i >= 0; i--) {
            ready.addFirst(unblocked.get(i));
            readyBytes += unblocked.get(i).bytes();
        }
    }

    private void timeOut(Thread handlerThread, LeasedJob job, Duration limit) {
        if (!job.isFinished()) {
            PeerLinkException reason = new PeerLinkException(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "the job exceeded its time limit of " + limit.toMillis() + " ms",
                    "Raise the time limit in WorkOptions, or split the job.",
                    false);
            job.abort(reason);
            job.lease().finish(job.finish(reason));
            handlerThread.interrupt();
        }
    }

    private void onCancelled(CancelledJob job) {
        if (job.getQueue().equals(queue)) {
            update(() -> cancel(job.getSequence()));
        }
    }

    /** Aborts a cancelled job if it is running, and returns it if it has not started. The routers end a returned job as CANCELLED. */
    void cancel(long sequence) {
        for (Iterator<LeasedJob> jobs = ready.iterator(); jobs.hasNext(); ) {
            LeasedJob job = jobs.next();
            if (job.sequence() == sequence) {
                jobs.remove();
                readyBytes -= job.bytes();
                giveBack(job);
            }
        }
        keys.removeWaiting(job -> job.sequence() == sequence).forEach(QueueWorker::giveBack);
        running.values().stream()
                .map(Run::job)
                .filter(job -> job.sequence() == sequence)
                .forEach(job -> job.abort(new PeerLinkException(
                        ErrorCode.MESSAGE_CANCELLED,
                        "job " + job.id() + " was cancelled",
                        "Stop working on the job.",
                        false)));
    }

    void abortJobsOf(Lease lease, PeerLinkException reason) {
        running.values().stream()
                .map(Run::job)
                .filter(job -> job.lease().equals(lease))
                .forEach(job -> job.abort(reason));
    }

    private void reportHandler(Job job, Throwable failure) {
        Listeners.call(() -> context.errors().jobFailed(job, failure));
    }

    void resultsChanged(int change, Lease lease) {
        results += change;
        toFlush.add(lease);
    }

    void remove(Lease lease) {
        leases.remove(lease);
    }

    void report(PeerLinkException problem) {
        context.report().accept(problem);
    }

    void callBack(Runnable task) {
        context.callbacks().execute(task);
    }

    private void finishClosing() {
        if ((!running.isEmpty() && !abandonedHandlers) || finished.getCount() == 0) {
            return;
        }
        if (leasing != null || returning != null || !leases.isEmpty()) {
            if (closeTimer == null) {
                closeTimer = session.timer(CLOSE_TIMEOUT.toNanos(), () -> update(this::abandon));
            }
            return;
        }
        if (closeTimer != null) {
            closeTimer.cancel(false);
        }
        unregister.run();
        if (unwatch != null) {
            unwatch.run();
        }
        finished.countDown();
        PeerLinkException cause = error;
        callBack(() -> {
            if (cause == null) {
                stopped.complete(null);
            } else {
                stopped.completeExceptionally(cause);
            }
        });
    }

    private void abandon() {
        List.copyOf(leases).forEach(Lease::end);
        if (returning != null) {
            returning.cancel(false);
        }
    }

    @Override
    public CompletableFuture<Void> stopped() {
        return stopped;
    }

    @Override
    public void close() {
        close(Long.MAX_VALUE);
    }

    @Override
    public void close(Duration limit) {
        close(TimeUnit.NANOSECONDS.convert(limit));
    }

    private void close(long limitNanos) {
        synchronized (this) {
            closing = true;
            if (leasing != null) {
                leasing.cancel(false);
            }
            advance();
            if (running.containsKey(Thread.currentThread())) {
                return;
            }
            if (repliesEndNanos == null) {
                repliesEndNanos = session.nanoTime() + CLOSE_TIMEOUT.toNanos();
            }
        }
        try {
            if (!awaitFinished(limitNanos)) {
                update(this::abandonHandlers);
                finished.await();
            }
        } catch (InterruptedException e) {
            // The worker still stops; only the wait ends.
            Thread.currentThread().interrupt();
        }
    }

    private boolean awaitFinished(long limitNanos) throws InterruptedException {
        for (long left = limitNanos;
                !finished.await(Math.min(left, EXIT_CHECK_NANOS), TimeUnit.NANOSECONDS);
                left -= EXIT_CHECK_NANOS) {
            update(this::failExitingHandlers);
            if (left <= EXIT_CHECK_NANOS) {
                return false;
            }
        }
        return true;
    }

    /** A handler that has called System.exit never returns, and waits for the shutdown hook that may be closing this worker. */
    private void failExitingHandlers() {
        Map.copyOf(running).forEach((thread, run) -> {
            if (Arrays.stream(thread.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                            && frame.getMethodName().equals("exit"))) {
                running.remove(thread);
                finish(run, new IllegalStateException("the handler called System.exit"));
            }
        });
    }

    private void abandonHandlers() {
        abandonedHandlers = true;
        running.forEach((thread, run) -> {
            if (!run.job().isFinished()) {
                abortAndGiveBack(run.job());
                thread.interrupt();
            }
        });
    }

    private static void abortAndGiveBack(LeasedJob job) {
        job.abort(
                new PeerLinkException(ErrorCode.CLIENT_CLOSED, "the worker was closed", "Start a new worker.", false));
        giveBack(job);
    }
}
