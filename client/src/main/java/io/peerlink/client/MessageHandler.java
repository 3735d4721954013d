package io.peerlink.client;

/** Processes received messages. Register it with {@link PeerLinkClient#subscribe}. */
@FunctionalInterface
public interface MessageHandler {
    /**
     * Handles one message. Calls are made in inbox order, one at a time, on the callback executor. The handler can call
     * the client, including the blocking {@link PeerLinkClient#send}. It must not wait for {@code markRead} of the
     * message that it is handling, because that future completes only after the handler returns.
     *
     * <p>The client skips a prefetched message that has expired or whose group this peer has left. It learns of a leave
     * from the router, so the handler may still receive the message while that report is in flight or the client is
     * disconnected.
     *
     * <p>A lambda that only starts asynchronous work has returned normally, because Java discards its value. Join the future.
     *
     * @throws Exception to have the message redelivered. The client notifies the {@link ErrorListener}, leaves the
     *     message unacknowledged and holds back all later messages. It retries with a backoff that doubles from 0.1 to
     *     5 seconds, until the message expires or reaches {@link SubscribeOptions#maxAttempts}. To give up at once, call
     *     {@link IncomingMessage#reject}.
     */
    void onMessage(IncomingMessage message) throws Exception;
}
