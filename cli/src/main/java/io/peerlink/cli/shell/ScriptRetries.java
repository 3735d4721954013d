package io.peerlink.cli.shell;

import io.peerlink.cli.connect.ClusterWait;
import io.peerlink.cli.error.Failure;
import io.peerlink.client.ErrorCategory;
import io.peerlink.client.PeerLinkException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Repeats the requests of a script after temporary refusals. After one request has waited in vain, none waits until one succeeds, so a
 * lasting refusal does not cost the timeout for every line. Thread-safe.
 */
final class ScriptRetries {
    private static final Duration BACKOFF_MIN = Duration.ofMillis(20);
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(1);

    private final Duration timeout;
    private final CompletableFuture<Void> ended;
    private volatile boolean enabled;
    private volatile boolean waitedInVain;
    private volatile boolean noted;

    /**
     * @param timeout limits the waits for which the routers state no time
     * @param ended ends any wait
     */
    ScriptRetries(Duration timeout, CompletableFuture<Void> ended) {
        this.timeout = timeout;
        this.ended = ended;
    }

    void enable() {
        enabled = true;
    }

    boolean isActive() {
        return enabled && !waitedInVain;
    }

    void succeeded() {
        waitedInVain = false;
    }

    /** Returns the result of the call, which must block until it has one. */
    <T> T repeat(Supplier<T> call) {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (Duration backoff = BACKOFF_MIN; ; backoff = doubled(backoff)) {
            try {
                return call.get();
            } catch (PeerLinkException e) {
                waitedInVain |= e.category() == ErrorCategory.OUTCOME_UNKNOWN;
                if (!isActive() || !Failure.isTemporary(e)) {
                    throw e;
                }
                if (e.retryAfter().isPresent()) {
                    deadline += e.retryAfter().get().toNanos();
                } else if (System.nanoTime() - deadline >= 0) {
                    waitedInVain = true;
                    throw e;
                }
                if (!pause(e, e.retryAfter().orElse(backoff))) {
                    throw e;
                }
            }
        }
    }

    private static Duration doubled(Duration backoff) {
        Duration twice = backoff.multipliedBy(2);
        return twice.compareTo(BACKOFF_MAX) < 0 ? twice : BACKOFF_MAX;
    }

    /** Returns false if the session has ended. */
    private boolean pause(PeerLinkException refusal, Duration time) {
        if (!noted) {
            noted = true;
            ClusterWait.noteRefusal(refusal);
        }
        CompletableFuture.anyOf(
                        ended, new CompletableFuture<>().completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS))
                .join();
        return !ended.isDone();
    }
}
