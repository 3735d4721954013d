package io.peerlink.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Takes jobs from a queue until it is closed. Obtain it from {@link WorkQueue#work}. It survives failovers. Thread-safe. */
public interface Worker extends AutoCloseable {
    /**
     * Returns a future that completes when the worker has stopped. It fails if an error stopped the worker, such as UNKNOWN_NAME,
     * NOT_A_QUEUE, NOT_A_MEMBER or CLIENT_CLOSED.
     */
    CompletableFuture<Void> stopped();

    /**
     * Stops taking jobs, and returns unstarted jobs to the queue without using up an attempt. It blocks until the running
     * handler calls have ended, and for up to 10 more seconds until their results are committed. Inside the handler it returns
     * immediately. Call it before {@link PeerLinkClient#close}. Idempotent.
     *
     * <p>A {@linkplain Job#reply(byte[], String) refused reply} waits until at most 10 seconds after a call from outside the handler. Its
     * job is then aborted and returned in the same way.
     */
    @Override
    void close();

    /**
     * Like {@link #close()}, but waits at most {@code limit} for the running handler calls. It then {@linkplain Job#aborted aborts}
     * their jobs, interrupts them, and returns the jobs to the queue without using up an attempt.
     */
    void close(Duration limit);
}
