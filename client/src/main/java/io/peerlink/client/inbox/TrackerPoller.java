package io.peerlink.client.inbox;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.PeerLinkException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls a message's status to complete the tracker futures that no receipt will complete.
 *
 * <p>No receipt arrives if there is no subscription, if another session confirmed it, or if the peer is not a recipient. With a
 * subscription, the first poll waits one second, so a prompt receipt saves the query. One query is in flight at a time. Guarded by itself.
 */
public final class TrackerPoller {
    private static final Logger LOGGER = LoggerFactory.getLogger(TrackerPoller.class);
    private static final long UNSUBSCRIBED_MILLIS_MIN = 10;
    private static final long UNSUBSCRIBED_MILLIS_MAX = 1_000;
    private static final long SUBSCRIBED_MILLIS_MIN = 1_000;
    private static final long SUBSCRIBED_MILLIS_MAX = 30_000;
    /** Limits polls that find nothing new to 100 a second. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    private record Poll(MessageTracker tracker, long delayMillis) {}

    private final Inbox inbox;
    private final InboxHost host;
    private final Function<MessageId, CompletableFuture<MessageStatus>> status;
    private final Executor callbacks;
    private final ArrayDeque<Poll> due = new ArrayDeque<>();
    private boolean busy;

    /** Trackers are updated on {@code callbacks}. */
    public TrackerPoller(
            Inbox inbox,
            InboxHost host,
            Function<MessageId, CompletableFuture<MessageStatus>> status,
            Executor callbacks) {
        this.callbacks = callbacks;
        this.inbox = inbox;
        this.host = host;
        this.status = status;
    }

    /** Polls for this tracker until all its futures are complete. Does not block. */
    void watch(MessageTracker tracker) {
        schedule(tracker, 0);
    }

    private void schedule(MessageTracker tracker, long lastDelayMillis) {
        long delayMillis = inbox.isSubscribed()
                ? Math.clamp(2 * lastDelayMillis, SUBSCRIBED_MILLIS_MIN, SUBSCRIBED_MILLIS_MAX)
                : Math.clamp(2 * lastDelayMillis, UNSUBSCRIBED_MILLIS_MIN, UNSUBSCRIBED_MILLIS_MAX);
        host.after(Duration.ofMillis(delayMillis), () -> enqueue(new Poll(tracker, delayMillis)));
    }

    private void enqueue(Poll poll) {
        synchronized (this) {
            due.add(poll);
            if (busy) {
                return;
            }
            busy = true;
        }
        pollNext();
    }

    private void pollNext() {
        for (Poll poll = next(); poll != null; poll = next()) {
            if (poll.tracker().keepWatching()) {
                Poll asked = poll;
                status.apply(poll.tracker().id())
                        .whenCompleteAsync((answer, failure) -> answered(asked, answer, failure), callbacks);
                return;
            }
        }
    }

    private synchronized @Nullable Poll next() {
        busy = !due.isEmpty();
        return due.poll();
    }

    private void answered(Poll poll, @Nullable MessageStatus answer, @Nullable Throwable failure) {
        MessageTracker tracker = poll.tracker();
        boolean open = answer == null || tracker.isOpenAfter(answer);
        // Schedule the next poll first, because the application's callbacks below may block.
        host.after(open ? PAUSE : Duration.ZERO, this::pollNext);
        try {
            if (answer != null) {
                tracker.apply(answer);
            } else if (failure != null && cause(failure) instanceof PeerLinkException error && isFinal(error)) {
                tracker.failOpen(error);
            }
        } catch (RuntimeException e) {
            LOGGER.warn("a delivery tracker's listener threw an exception", e);
        } finally {
            schedule(tracker, poll.delayMillis());
        }
    }

    /** Returns true if the error is permanent. A trimmed message is not an error while its receipt may still be queued in the inbox. */
    private boolean isFinal(PeerLinkException error) {
        return (error.code() == ErrorCode.UNKNOWN_MESSAGE || error.code() == ErrorCode.BAD_ID) && inbox.waiting() == 0;
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
