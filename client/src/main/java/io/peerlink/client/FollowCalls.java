package io.peerlink.client;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a follower's blocking calls, and repeats them after a temporary error until the follower stops. Any thread may call {@link #stop}. */
final class FollowCalls {
    private static final Logger LOGGER = LoggerFactory.getLogger(Follower.class);
    private static final long BACKOFF_MS_MIN = 50;
    private static final long BACKOFF_MS_MAX = 5_000;

    private final boolean waitsOutOutages;
    private boolean stopped;

    FollowCalls(boolean waitsOutOutages) {
        this.waitsOutOutages = waitsOutOutages;
    }

    /** Unwinds the follower once it is stopped. */
    static final class Stopped extends Exception {
        private Stopped() {
            super(null, null, false, false);
        }
    }

    synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    <T> T read(Supplier<CompletableFuture<T>> request) throws Exception {
        return retrying(() -> await(request.get()));
    }

    <T> T retrying(Callable<T> call) throws Exception {
        for (int failures = 0; ; failures++) {
            throwIfStopped();
            try {
                return call.call();
            } catch (PeerLinkException | CompletionException | ExecutionException e) {
                if (!((e instanceof PeerLinkException ? e : e.getCause()) instanceof PeerLinkException error)) {
                    throw e;
                }
                if (!isTemporary(error)) {
                    throw error;
                }
                LOGGER.warn("the feed reader retries after {}", error.toString());
                long backoffMs = Math.min(BACKOFF_MS_MAX, BACKOFF_MS_MIN << Math.min(failures, 10));
                pause(error.retryAfter().map(Duration::toMillis).orElse(backoffMs));
            }
        }
    }

    private boolean isTemporary(PeerLinkException error) {
        return waitsOutOutages
                ? error.retryable() || error.code() == ErrorCode.OUTCOME_UNKNOWN
                : error.retryable() && error.category() == ErrorCategory.LIMITED;
    }

    private <T> T await(CompletableFuture<T> call) throws Stopped, InterruptedException {
        call.whenComplete((result, failure) -> wake());
        synchronized (this) {
            while (!call.isDone() && !stopped) {
                wait();
            }
        }
        throwIfStopped();
        return call.join();
    }

    private synchronized void wake() {
        notifyAll();
    }

    private synchronized void pause(long millis) throws Stopped, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (long left = end - System.nanoTime(); !stopped && left > 0; left = end - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        throwIfStopped();
    }

    private synchronized void throwIfStopped() throws Stopped {
        if (stopped) {
            throw new Stopped();
        }
    }
}
