package io.peerlink.client.callback;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** What cannot begin, as there is no memory or no further thread, is tried again soon: nobody else may come to do it. Thread-safe. */
final class DelayedRetry {
    private static final long MILLIS = 100;
    private static final Executor SOON =
            CompletableFuture.delayedExecutor(MILLIS, TimeUnit.MILLISECONDS, Runnable::run);

    static {
        SOON.execute(() -> {});
    }

    private DelayedRetry() {}

    /** The JVM's thread for delays has to be there before no more can be had: called by who may need it, when it is made. */
    static void prepare() {
        // This class is initialised by now.
    }

    /** Runs an attempt that returns at once. */
    static void attempt(Runnable again) {
        SOON.execute(again);
    }
}
