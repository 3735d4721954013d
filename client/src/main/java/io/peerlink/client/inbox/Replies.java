package io.peerlink.client.inbox;

import io.peerlink.client.SendReceipt;
import io.peerlink.protocol.v1.Messages;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;

/** The request/reply operations that received messages and jobs use. Thread-safe. */
public interface Replies {
    /** The limit of a reply that waits for as long as its message is being handled. */
    Duration NO_LIMIT = ChronoUnit.FOREVER.getDuration();

    /** The handling of the message that a reply answers. The replying thread calls these methods. */
    interface Handling {
        /** Returns true if a refused reply may wait until this time on the session's monotonic clock. */
        boolean mayWait(long untilNanos);

        /** Called before each attempt. Throws if the reply must not be sent now. */
        default void beforeReply() {}

        /** Called when a reply has waited for the message's whole time to live. */
        default void expired() {}
    }

    /**
     * Sends a reply to the message at offset {@code offset} in the run, and blocks until the routers accept it.
     *
     * @param limit the longest time to wait out temporary refusals
     */
    SendReceipt send(Messages request, int offset, byte[] body, String contentType, Duration limit, Handling handling);

    /** Returns true if the messages answer a pending or recent request of this client. */
    boolean claims(Messages run);

    /** Completes when each request made so far has its id or has failed. Dependent stages must not block. */
    CompletableFuture<Void> requestsIdentified();
}
