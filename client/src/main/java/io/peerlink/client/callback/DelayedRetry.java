package io.peerlink.client.callback;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Retries an action after {@value #MILLIS} ms when it failed for lack of memory or threads. Without the retry, queued
 * callbacks might never run. Thread-safe.
 */
final class DelayedRetry {
    private static final long MILLIS = 100;
    private static final Executor DELAYED =
            CompletableFuture.delayedExecutor(MILLIS, TimeUnit.MILLISECONDS, Runnable::run);

    static {
        DELAYED.execute(() -> {});
    }

    private DelayedRetry() {}

    /**
     * Starts the JVM's delay thread while threads can still be created. Users of this class call it on construction.
     */
    static void prepare() {
        // Calling this method runs the static initializer.
    }

    /** Schedules an action, which must not block. */
    static void schedule(Runnable action) {
        DELAYED.execute(action);
    }
}
