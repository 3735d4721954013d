package io.peerlink.client;

import io.peerlink.client.inbox.Replies;
import io.peerlink.client.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Sends one reply, and repeats it after temporary refusals, so that its handler does not have to run again. Blocks the calling thread. */
final class ReplyAttempts {
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long BACKOFF_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long BACKOFF_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** Lets the outbox fail a reply that it never sent, which is a more precise error than an unknown outcome. */
    private static final long OUTBOX_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Session session;
    private final Replies.Handling handling;
    private final long startNanos;
    private final long limitNanos;
    private final long ttlNanos;

    /** @param ttl the time to live of the message that the reply answers */
    ReplyAttempts(Session session, Replies.Handling handling, Duration limit, Duration ttl) {
        this.session = session;
        this.handling = handling;
        this.startNanos = session.nanoTime();
        this.limitNanos = TimeUnit.NANOSECONDS.convert(limit);
        this.ttlNanos = TimeUnit.NANOSECONDS.convert(ttl);
    }

    /**
     * @param submit takes a deadline on the request clock
     * @param report gets the refusal with which the wait begins
     */
    SendReceipt send(LongFunction<CompletableFuture<SendReceipt>> submit, Consumer<PeerLinkException> report) {
        for (int failures = 0; ; failures++) {
            try {
                handling.beforeReply();
                long deadline = session.requestDeadline();
                return outcome(submit.apply(deadline), deadline);
            } catch (PeerLinkException e) {
                long dueNanos = session.nanoTime()
                        + e.retryAfter().map(Duration::toNanos).orElse(backoffNanos(failures));
                if (!mayEnd(e) || hasSessionEnded() || !mayWait(dueNanos)) {
                    throw e;
                }
                if (failures == 0) {
                    report.accept(e);
                }
                if (!pause(dueNanos)) {
                    throw e;
                }
            }
        }
    }

    /** A reply that may still wait has an unknown outcome only if the routers forgot its session. A second run would also repeat it. */
    private static boolean mayEnd(PeerLinkException error) {
        ErrorCategory category = error.category();
        return category == ErrorCategory.OUTCOME_UNKNOWN
                || (error.retryable() && (category == ErrorCategory.LIMITED || category == ErrorCategory.UNAVAILABLE));
    }

    private static long backoffNanos(int failures) {
        long longest = Math.min(BACKOFF_NANOS_MAX, BACKOFF_NANOS_MIN << Math.min(failures, 10));
        return ThreadLocalRandom.current().nextLong(longest / 2, longest);
    }

    /** The outbox resends a reply until it has an outcome. Giving up at the deadline and repeating it would send it twice. */
    private SendReceipt outcome(CompletableFuture<SendReceipt> sending, long deadline) {
        while (true) {
            try {
                return sending.get(CHECK_NANOS, TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (session.requestClock() - deadline >= OUTBOX_GRACE_NANOS && !mayWait(session.nanoTime())) {
                    throw new PeerLinkException(
                            ErrorCode.OUTCOME_UNKNOWN,
                            "no outcome within the request timeout; the reply may still be sent",
                            "Check the conversation's history before you reply again.",
                            false);
                }
            } catch (ExecutionException e) {
                throw SessionClient.rethrown(e);
            } catch (InterruptedException e) {
                throw SessionClient.interrupted(e);
            }
        }
    }

    /** Returns true if the next attempt is due. After the session's end, that attempt fails with the cause. */
    private boolean pause(long dueNanos) {
        while (!hasSessionEnded()) {
            if (!mayWait(dueNanos)) {
                return false;
            }
            long leftNanos = dueNanos - session.nanoTime();
            if (leftNanos <= 0) {
                break;
            }
            try {
                TimeUnit.NANOSECONDS.sleep(Math.min(leftNanos, CHECK_NANOS));
            } catch (InterruptedException e) {
                throw SessionClient.interrupted(e);
            }
        }
        return true;
    }

    private boolean mayWait(long untilNanos) {
        if (untilNanos - startNanos > limitNanos) {
            return false;
        }
        // The wait lasts to the end of the time to live, because an earlier failure would run the handler again.
        if (session.nanoTime() - startNanos >= ttlNanos) {
            handling.expired();
            return false;
        }
        return handling.mayWait(untilNanos);
    }

    private boolean hasSessionEnded() {
        return session.state() == ConnectionState.CLOSED || session.state() == ConnectionState.REFUSED;
    }
}
