package io.peerlink.server.raft;

import io.peerlink.statemachine.StateView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Read access to the applied state. Thread-safe, but do not read on an event loop. */
public interface LinearizableReads {
    /**
     * Waits until this router has applied everything that any router acknowledged before the call (Raft read index). Does not block.
     *
     * @return completes on a thread that must not be blocked; exceptionally with {@link NotLeaderException} or {@link LogUnavailableException}
     */
    CompletableFuture<Void> awaitReadIndex();

    /**
     * Reads this router's applied state, which may be stale. The view must not escape the function.
     *
     * @throws LogUnavailableException if the state is closed
     */
    <T> T read(Function<StateView, T> query);

    /**
     * Looks a value up for a caller that refuses the request if the value is absent. A hit in the applied state is returned at once. A miss
     * is repeated as a linearizable read, because this replica may lag.
     *
     * @param executor runs the second lookup
     */
    default <T> CompletableFuture<Optional<T>> find(Function<StateView, Optional<T>> lookup, Executor executor) {
        Optional<T> applied = read(lookup);
        return applied.isPresent()
                ? CompletableFuture.completedFuture(applied)
                : awaitReadIndex().thenApplyAsync(confirmed -> read(lookup), executor);
    }
}
