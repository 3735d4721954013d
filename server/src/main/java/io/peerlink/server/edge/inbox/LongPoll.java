package io.peerlink.server.edge.inbox;

import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.statemachine.StateView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * One {@code Receive} call. It reads the inbox at the start and whenever the inbox grows, until it finds an item or its
 * time is up. At most one read runs at a time; {@link #wakeUps} orders them.
 */
final class LongPoll {
    private final EdgeContext context;
    private final QueryHandler queries;
    private final Principal caller;
    private final Request request;
    private final CompletableFuture<Void> closed;
    private final CompletableFuture<ReceiveResponse> result = new CompletableFuture<>();
    private final AtomicInteger wakeUps = new AtomicInteger();
    private volatile Optional<InboxCursor> after;
    private volatile boolean timeIsUp;
    private volatile boolean more;

    /** A validated {@code ReceiveRequest}. */
    record Request(Optional<InboxCursor> after, boolean receiptsOnly, int entriesMax, long waitMs) {}

    LongPoll(
            EdgeContext context,
            QueryHandler queries,
            Principal caller,
            Request request,
            CompletableFuture<Void> closed) {
        this.context = context;
        this.queries = queries;
        this.caller = caller;
        this.request = request;
        this.closed = closed;
        this.after = request.after();
        this.timeIsUp = request.waitMs() == 0;
    }

    /**
     * Starts the poll.
     *
     * @param authenticate verifies the caller's credential again
     */
    CompletableFuture<ReceiveResponse> start(Supplier<CompletableFuture<Principal>> authenticate) {
        if (timeIsUp) {
            wake();
            return result;
        }
        context.sessions().addPoll(caller, result);
        Runnable watcher = this::wake;
        context.dispatcher().watch(caller.peer(), watcher);
        Future<?> timeout = context.timer().schedule(this::onTimeout, request.waitMs(), TimeUnit.MILLISECONDS);
        result.whenComplete((response, failure) -> {
            context.dispatcher().unwatch(caller.peer(), watcher);
            timeout.cancel(false);
        });
        closed.thenRun(() -> result.cancel(false));
        // The registry reports only later revocations and leader changes, so check for one since the call began.
        CompletableFuture.completedFuture(null)
                .thenCompose(any -> authenticate.get())
                .whenComplete((principal, failure) -> {
                    if (failure != null) {
                        result.completeExceptionally(failure);
                    }
                });
        wake();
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
        // A read without items releases its query permit at once, so a waiting poll holds none.
        CompletableFuture<Void> released = new CompletableFuture<>();
        try {
            query(released).whenComplete((page, failure) -> {
                if (failure != null) {
                    released.complete(null);
                    result.completeExceptionally(failure);
                } else if (page.getItemsCount() > 0 || (timeIsUp && !more)) {
                    closed.thenRun(() -> released.complete(null));
                    result.complete(page);
                } else {
                    released.complete(null);
                    after = Optional.of(InboxCursor.parse(caller.peer(), page.getCursor()));
                    if (wakeUps.addAndGet(-seen) != 0 && !result.isDone()) {
                        read();
                    }
                }
            });
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    /**
     * A read without a cursor starts at the peer's confirmed position, so it must be linearizable. The response to an
     * acknowledgement can reach the client before the applied state shows it.
     */
    private CompletableFuture<ReceiveResponse> query(CompletableFuture<Void> released) {
        return after.isEmpty()
                ? queries.run(caller.peer(), this::readPage, released::thenRun)
                : queries.runOnApplied(caller.peer(), this::readPage, released::thenRun);
    }

    private ReceiveResponse readPage(StateView view) {
        InboxPageReader reader = new InboxPageReader(view, caller.peer(), request.receiptsOnly(), after);
        ReceiveResponse page = reader.read(request.entriesMax());
        more = reader.hasMore();
        if (more) {
            wakeUps.incrementAndGet();
        }
        return page;
    }
}
