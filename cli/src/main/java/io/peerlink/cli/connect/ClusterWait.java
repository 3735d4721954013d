package io.peerlink.cli.connect;

import io.peerlink.cli.output.TerminalText;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Waits for a cluster that is down or behind a slow link. */
public final class ClusterWait {
    /** How long a long-running command waits before it prints a notice. */
    public static final Duration QUIET = Duration.ofSeconds(2);

    /** Delay before printing why the cluster is unreachable. Until then, the cause may only be this process's slow start on a busy machine. */
    private static final Duration NOTICE_DELAY = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(200);

    private ClusterWait() {}

    /**
     * Waits without a limit until the client is attached, and reports a long wait on standard error.
     *
     * @return false if {@code stop} completed first
     * @throws PeerLinkException if the routers reject the client
     */
    public static boolean untilAttached(PeerLinkClient client, Future<?> stop) {
        return untilAvailable(
                        limit -> {
                            client.awaitAttached(limit);
                            return client;
                        },
                        stop)
                .isPresent();
    }

    /** Repeats an attempt while it fails with UNAVAILABLE. The attempt must block, preferably for the time that it is given. */
    static <T> Optional<T> untilAvailable(Function<Duration, T> attempt, Future<?> stop) {
        return untilAvailable(attempt, stop, System::nanoTime);
    }

    static <T> Optional<T> untilAvailable(Function<Duration, T> attempt, Future<?> stop, LongSupplier nanoTime) {
        long start = nanoTime.getAsLong();
        boolean explained = false;
        for (boolean reported = false; !stop.isDone(); reported = true) {
            try {
                T result = attempt.apply(reported ? POLL : QUIET);
                if (reported) {
                    System.err.println("note: connected to the cluster");
                }
                return Optional.of(result);
            } catch (PeerLinkException e) {
                if (e.code() != ErrorCode.UNAVAILABLE) {
                    throw e;
                }
                if (!reported) {
                    System.err.println("note: waiting for the cluster");
                }
                if (!explained && nanoTime.getAsLong() - start >= NOTICE_DELAY.toNanos()) {
                    explained = true;
                    System.err.println("note: still waiting for the cluster: "
                            + TerminalText.neutralise(String.valueOf(e.getMessage())));
                }
            }
        }
        return Optional.empty();
    }

    /** Tells the user why the command makes no progress. */
    public static void noteRefusal(PeerLinkException refusal) {
        System.err.println("note: waiting after " + refusal.code() + " "
                + TerminalText.neutralise(String.valueOf(refusal.getMessage())));
    }

    /** Waits for a response. Like the client's own timeouts, the limit does not count transfers over a slow link. */
    public static <T> T forResponse(PeerLinkClient client, CompletableFuture<T> response, Duration limit)
            throws InterruptedException, ExecutionException, TimeoutException {
        Duration waited = Duration.ZERO;
        for (Duration left = limit; ; ) {
            try {
                return response.get(left.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                waited = waited.plus(left);
                left = limit.plus(client.slowLinkTime()).minus(waited);
                if (left.toMillis() <= 0) {
                    throw e;
                }
            }
        }
    }
}
