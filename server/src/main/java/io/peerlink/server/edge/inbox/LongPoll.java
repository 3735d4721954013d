package io.peerlink.server.edge.inbox;

import com.google.protobuf.MessageLite;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.Authenticator;
import io.peerlink.server.edge.session.PollContext;
import io.peerlink.statemachine.StateView;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One call that waits for a change of the state. It reads at the start and whenever its subject changes, until it has an
 * answer or its time is up. At most one read runs at a time; {@link #wakeUps} orders them.
 */
public final class LongPoll<R extends MessageLite> {
    private final PollContext context;
    private final QueryHandler queries;
    private final Authenticator.Login login;
    private final Principal caller;
    private final Source<R> source;
    private final CompletableFuture<Void> closed;
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private final AtomicInteger wakeUps = new AtomicInteger();
    private volatile boolean timeIsUp;
    private volatile boolean waits;

    /** The data that a poll reads. Its methods are called one at a time. */
    public interface Source<R> {
        /** See {@code Dispatcher.watch}. */
        String subject();

        /** Returns true if the read at the end of a wait must take another read barrier. */
        boolean endsLinearizably();

        R read(StateView view);

        /** Returns true if the response ends the wait. */
        boolean isAnswer(R response);

        /** Returns true if the last read stopped early, so that another one must follow at once. */
        default boolean hasMore() {
            return false;
        }
    }

    /**
     * @param closed completes when the client has read the response or has gone
     */
    public LongPoll(
            PollContext context,
            QueryHandler queries,
            Authenticator.Login login,
            Source<R> source,
            CompletableFuture<Void> closed) {
        this.context = context;
        this.queries = queries;
        this.login = login;
        this.caller = login.caller();
        this.source = source;
        this.closed = closed;
    }

    /** Starts the poll, after the call's read barrier. */
    public CompletableFuture<R> start(long waitMs) {
        if (waitMs == 0) {
            onTimeout();
            return login.guard(result);
        }
        waits = true;
        context.sessions().addPoll(caller, result);
        // No read may start before the credential is checked.
        wakeUps.incrementAndGet();
        Runnable watcher = this::wake;
        context.dispatcher().watch(source.subject(), watcher);
        Future<?> timeout = context.timer().schedule(this::onTimeout, waitMs, TimeUnit.MILLISECONDS);
        result.whenComplete((response, failure) -> {
            context.dispatcher().unwatch(source.subject(), watcher);
            timeout.cancel(false);
        });
        closed.thenRun(() -> result.cancel(false));
        // The registry reports only later revocations, so check for one since the call began.
        login.recheck().whenComplete((valid, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else {
                read();
            }
        });
        return result;
    }

    private void onTimeout() {
        timeIsUp = true;
        wake();
    }

    private void wake() {
        if (wakeUps.getAndIncrement() == 0) {
            read();
        }
    }

    private void read() {
        int seen = wakeUps.get();
        boolean isLast = timeIsUp;
        boolean linearizable = waits && isLast && source.endsLinearizably();
        // A read without an answer releases its query permit at once, so a waiting poll holds none.
        CompletableFuture<Void> released = new CompletableFuture<>();
        try {
            CompletableFuture<R> read = linearizable
                    ? queries.run(caller.peer(), source::read, released::thenRun)
                    : queries.runOnApplied(caller.peer(), source::read, released::thenRun);
            read.whenComplete((response, failure) -> {
                if (failure != null) {
                    released.complete(null);
                    result.completeExceptionally(failure);
                } else if (source.isAnswer(response) || (isLast && !source.hasMore())) {
                    closed.thenRun(() -> released.complete(null));
                    result.complete(response);
                } else {
                    released.complete(null);
                    if ((source.hasMore() || wakeUps.addAndGet(-seen) != 0) && !result.isDone()) {
                        read();
                    }
                }
            });
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }
}
