package io.peerlink.server.edge.api;

import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.api.Operation.Trait;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.SessionRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The requests in progress on this router. A router that stops waits for them. One that cannot finish them ends them with an error that
 * says whether they may have taken effect. Thread-safe.
 */
public final class OpenRequests {
    /** A client that sends one request after another is idle for less than this. */
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The time that requests get even if the drain is over, and the time to write the last responses. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Error CUT_OFF =
            ErrorMapper.error(ErrorCode.NOT_LEADER, "this router is cut off from the leader", "try another router");
    private static final Error STOPPED =
            ErrorMapper.error(ErrorCode.SHUTTING_DOWN, "the router is shutting down", "try another router");

    private final LeaderGate leadership;
    private final SessionRegistry sessions;
    private final Map<Long, Call> calls = new LinkedHashMap<>();
    private long lastId;
    private int held;
    private long endedNanos = System.nanoTime() - QUIET_NANOS;
    private volatile boolean cutOff;
    private volatile boolean finishing;
    private volatile boolean stopped;

    private record Call(Operation<?, ?> operation, CompletableFuture<?> result) {}

    OpenRequests(LeaderGate leadership, SessionRegistry sessions) {
        this.leadership = leadership;
        this.sessions = sessions;
    }

    /** Returns true if this router stops or is cut off. An adapter then lets its clients retry elsewhere, instead of retrying itself. */
    public boolean isLeaving() {
        return cutOff || leadership.isStopping();
    }

    /** Returns true if this router waits only for the requests in progress. An adapter then keeps no connection open for another one. */
    public boolean isFinishing() {
        return finishing;
    }

    /** Returns true if peers' calls fail at once, so that a request which consists of several calls must end. */
    public boolean isRefusing() {
        return cutOff || stopped;
    }

    /** Runs a call unless this router refuses it. The result may fail before the call has ended. */
    public <R> CompletableFuture<R> track(Operation<?, ?> operation, Supplier<CompletableFuture<R>> call) {
        CompletableFuture<R> result = new CompletableFuture<>();
        long id;
        synchronized (this) {
            Optional<Error> refusal = refusal(operation);
            if (refusal.isPresent()) {
                return CompletableFuture.failedFuture(new RouterException(refusal.get()));
            }
            id = ++lastId;
            calls.put(id, new Call(operation, result));
        }
        CompletableFuture.completedFuture(call).thenCompose(Supplier::get).whenComplete((response, failure) -> {
            if (failure == null) {
                result.complete(response);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result.whenComplete((response, failure) -> forget(id));
    }

    private synchronized void forget(long id) {
        calls.remove(id);
        endedNanos = System.nanoTime();
    }

    /** Makes a shutdown wait for work that outlasts a call, such as an upload, a backup or a series of calls. */
    public void holdUntil(CompletableFuture<?> end) {
        countHeld(1);
        end.whenComplete((result, failure) -> countHeld(-1));
    }

    private synchronized void countHeld(int change) {
        held += change;
        endedNanos = System.nanoTime();
    }

    /** Operators can still examine a router that is cut off. */
    private Optional<Error> refusal(Operation<?, ?> operation) {
        if (stopped) {
            return Optional.of(STOPPED);
        }
        return cutOff && (operation.access().isForPeers() || operation.is(Trait.CURRENT_REPLICA))
                ? Optional.of(CUT_OFF)
                : Optional.empty();
    }

    /** While this router is cut off, the calls of peers fail, including those in progress. Link thread only. */
    public void setCutOff(boolean isCutOff) {
        boolean begins = isCutOff && !cutOff;
        cutOff = isCutOff;
        if (begins) {
            endRefused(CUT_OFF);
        }
    }

    private void endRefused(Error reason) {
        // A waiting poll knows that it has changed nothing.
        sessions.endPolls(Integer.MAX_VALUE, reason);
        List<Call> open;
        synchronized (this) {
            open = List.copyOf(calls.values());
        }
        open.forEach(
                call -> refusal(call.operation())
                        .ifPresent(
                                error -> call.result()
                                        .completeExceptionally(
                                                call.operation().is(Trait.READ_ONLY)
                                                        ? new RouterException(error)
                                                        : new RouterException(
                                                                ErrorCode.OUTCOME_UNKNOWN,
                                                                error.getMessage(),
                                                                "repeat a send with the same idempotency key; otherwise check whether the request took effect"))));
    }

    /** Blocks until no request is in progress or the time is up. It then ends the remaining calls, and refuses new ones. */
    public void finish(BooleanSupplier timeIsUp) {
        finishing = true;
        awaitQuiet(timeIsUp);
        stopped = true;
        endRefused(STOPPED);
        awaitQuiet(() -> true);
    }

    private void awaitQuiet(BooleanSupplier timeIsUp) {
        long since = System.nanoTime();
        while (!isQuiet() && (System.nanoTime() - since < GRACE_NANOS || !timeIsUp.getAsBoolean())) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private synchronized boolean isQuiet() {
        return calls.isEmpty() && held == 0 && System.nanoTime() - endedNanos >= QUIET_NANOS;
    }
}
