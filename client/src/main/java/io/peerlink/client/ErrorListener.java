package io.peerlink.client;

/**
 * Receives asynchronous errors that do not belong to a future. Register it with {@link ClientBuilder#errorListener}.
 * All methods are called on the callback executor.
 */
public interface ErrorListener {
    /** Called when the {@link MessageHandler} throws. The client will pass the message to the handler again. */
    void handlerFailed(IncomingMessage message, Throwable error);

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
     * or an error frame from the router.
     */
    void failed(PeerLinkException error);
}
