package io.peerlink.client.inbox;

import io.peerlink.client.ReadMark;
import io.peerlink.protocol.v1.InboxRange;
import io.peerlink.protocol.v1.RejectDelivery;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The session operations that the inbox uses. All methods are thread-safe and non-blocking. */
public interface InboxHost {
    /** Signals that an ack or credit is ready to send. */
    void wake();

    /** Runs {@code task} after {@code delay}; drops it when the session is closed. */
    void after(Duration delay, Runnable task);

    /** Returns the session's monotonic clock, like {@link System#nanoTime}. */
    long nanoTime();

    /** Asks the routers to end these messages as EXPIRED. Completes on a callback thread. */
    CompletableFuture<Void> expire(List<InboxRange> ranges);

    /** Asks the routers to end a message as FAILED. Completes on a callback thread. */
    CompletableFuture<Void> reject(RejectDelivery rejection);

    /**
     * Sends a read mark once the ack for {@code inboxSequence} has been sent. An {@code upToSequence} of 0 marks all delivered messages.
     */
    CompletableFuture<ReadMark> markRead(String conversation, long upToSequence, long inboxSequence);
}
