package io.peerlink.client;

/**
 * Options for {@link PeerLinkClient#subscribe(SubscribeOptions, MessageHandler)}.
 *
 * @param ackMode when the client acknowledges a message
 * @param receiptsOnly true to receive only receipts. Receipts that follow a pending message in the inbox are
 *     redelivered to the next session.
 */
public record SubscribeOptions(AckMode ackMode, boolean receiptsOnly) {
    /** Receives messages and receipts, and acknowledges each message when the handler returns. */
    public static SubscribeOptions auto() {
        return new SubscribeOptions(AckMode.AUTO, false);
    }

    /** Receives messages and receipts. The application acknowledges each message with {@link IncomingMessage#ack()}. */
    public static SubscribeOptions manual() {
        return new SubscribeOptions(AckMode.MANUAL, false);
    }

    /** Receives messages and receipts without acknowledging them. Use it to inspect the inbox. */
    public static SubscribeOptions peek() {
        return new SubscribeOptions(AckMode.NEVER, false);
    }

    /**
     * Receives only receipts and leaves messages in the inbox. Use it in an application that only sends. The receipts
     * are acknowledged, so later sessions do not receive them. To inspect receipts without consuming them, use
     * {@code new SubscribeOptions(AckMode.NEVER, true)}.
     */
    public static SubscribeOptions onlyReceipts() {
        return new SubscribeOptions(AckMode.AUTO, true);
    }
}
