package io.peerlink.server.edge.queue;

import io.peerlink.schema.ErrorSchema;
import io.peerlink.server.dispatch.JobWaiters;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.statemachine.Outcome;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One {@code LeaseJobs} call. It submits its command at the start and whenever it is woken, until it has a lease or its time is up. */
final class JobPoll {
    private final Supplier<CompletableFuture<Outcome.Leased>> submit;
    private final JobWaiters.Waiter waiter;
    private final CompletableFuture<Outcome.Leased> result;
    private volatile Outcome.@Nullable Leased empty;
    private volatile boolean timeIsUp;
    private volatile @Nullable Throwable sentAway;

    /**
     * @param result completed by this poll, or from outside to end it
     */
    JobPoll(
            JobWaiters waiters,
            String queue,
            int jobsMax,
            Supplier<CompletableFuture<Outcome.Leased>> submit,
            CompletableFuture<Outcome.Leased> result) {
        this.submit = submit;
        this.result = result;
        this.waiter = waiters.join(queue, jobsMax, this::attempt);
    }

    void start(ScheduledExecutorService timer, long waitMs) {
        result.whenComplete((leased, failure) -> waiter.leave(failure == null && leased.exists()));
        Future<?> timeout = timer.schedule(this::onTimeout, waitMs, TimeUnit.MILLISECONDS);
        result.whenComplete((leased, failure) -> timeout.cancel(false));
        waiter.start();
    }

    /** Ends the poll with this failure. If the failure claims that nothing happened, an attempt in progress finishes first. */
    void end(Throwable failure) {
        if (ErrorSchema.traits(ErrorMapper.error(failure).getCode()).getGrpc().equals("UNAVAILABLE")) {
            sentAway = failure;
            onTimeout();
        } else {
            result.completeExceptionally(failure);
        }
    }

    private void attempt() {
        if (result.isDone()) {
            return;
        }
        submit.get().whenComplete((leased, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (leased.exists()) {
                result.complete(leased);
            } else if (timeIsUp) {
                endWithoutJobs(leased);
            } else {
                empty = leased;
                waiter.park();
                if (timeIsUp) {
                    onTimeout();
                }
            }
        });
    }

    /** Ends the wait, but lets an attempt in progress finish, because it may lease jobs. */
    private void onTimeout() {
        timeIsUp = true;
        if (waiter.unpark()) {
            endWithoutJobs(Objects.requireNonNull(empty));
        }
    }

    private void endWithoutJobs(Outcome.Leased outcome) {
        Throwable failure = sentAway;
        if (failure == null) {
            result.complete(outcome);
        } else {
            result.completeExceptionally(failure);
        }
    }
}
