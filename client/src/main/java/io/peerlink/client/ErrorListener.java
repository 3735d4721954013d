package io.peerlink.client;

/** Hears errors that no future can carry. Called on the callback executor. */
public interface ErrorListener {
    /** The handler threw; the message will be given to it again. */
    void handlerFailed(IncomingMessage message, Throwable error);

    /**
     * This session fell too far behind another session of the peer. Called in inbox order, before the handler gets the next message. By
     * default it calls {@link #failed} with {@link ErrorCode#UNKNOWN_MESSAGE}.
     */
    default void deliveryGap(DeliveryGap gap) {
        failed(new PeerLinkException(
                ErrorCode.UNKNOWN_MESSAGE, gap.message(), "Read the missed messages from the history.", false));
    }

    /** Anything else: a receipt listener that threw, a cursor that could not be stored, an error frame of the router. */
    void failed(PeerLinkException error);
}
