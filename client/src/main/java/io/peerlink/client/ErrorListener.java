package io.peerlink.client;

import org.slf4j.LoggerFactory;

/**
 * Receives asynchronous errors that do not belong to a future. Register it with {@link ClientBuilder#errorListener}.
 * All methods are called on the callback executor.
 */
public interface ErrorListener {
    /** Called when the {@link MessageHandler} throws. The client retries the message unless it was rejected or reached the attempt limit. */
    void handlerFailed(IncomingMessage message, Throwable error);

    /** Called when a {@link JobHandler} throws. The default implementation logs the exception. */
    default void jobFailed(Job job, Throwable error) {
        LoggerFactory.getLogger(Job.class)
                .warn("job handler failed on {}, attempt {} of {}", job.id(), job.attempt(), job.maxAttempts(), error);
    }

    /**
     * Called when this session has fallen too far behind another session of the peer and missed entries. The call is
     * made in inbox order, before the handler receives the next message. The default implementation calls
     * {@link #failed} with {@link ErrorCode#UNKNOWN_MESSAGE}.
     */
    default void deliveryGap(DeliveryGap gap) {
        failed(new PeerLinkException(
                ErrorCode.UNKNOWN_MESSAGE, gap.message(), "Read the missed messages from the history.", false));
    }

    /**
     * Called for all other errors, such as an exception from a receipt listener, a failure of the {@link CursorStore},
     * or an error frame from the router. If the routers have no room for the session for 2 s, it gets {@link ErrorCode#OVERLOADED} or
     * {@link ErrorCode#TOO_MANY_SESSIONS} once, and the client keeps trying. It also gets the refusal with which a reply begins to wait.
     */
    void failed(PeerLinkException error);
}
