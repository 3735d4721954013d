package io.peerlink.client;

import java.time.Duration;

/**
 * Options for {@link PeerLinkClient#subscribe(SubscribeOptions, MessageHandler)}.
 *
 * @param ackMode when the client acknowledges a message
 * @param receiptsOnly true to receive only receipts. Receipts that follow a pending message in the inbox are
 *     redelivered to the next session.
 * @param maxAttempts after the handler has thrown this many times on a message, the client rejects it; 0 means no limit
 * @param backoff the delay after the first failed attempt. It doubles up to 5 seconds or its first value, whichever is longer.
 */
public record SubscribeOptions(AckMode ackMode, boolean receiptsOnly, int maxAttempts, Duration backoff) {
    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if {@code maxAttempts} is negative, or {@code backoff} is not 1 ms to 1 hour
     */
    public SubscribeOptions {
        if (maxAttempts < 0) {
            throw new IllegalArgumentException("the attempt limit must not be negative: " + maxAttempts);
        }
        if (backoff.compareTo(Duration.ofMillis(1)) < 0 || backoff.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("the backoff must be 1 ms to 1 hour: " + backoff);
        }
    }

    /** Creates options without an attempt limit and with a backoff of 100 ms. */
    public SubscribeOptions(AckMode ackMode, boolean receiptsOnly) {
        this(ackMode, receiptsOnly, 0, Duration.ofMillis(100));
    }

    /** Returns a copy with an attempt limit. The sender of a message that reaches it sees FAILED with the exception's message. */
    public SubscribeOptions withMaxAttempts(int attempts) {
        return new SubscribeOptions(ackMode, receiptsOnly, attempts, backoff);
    }

    /** Returns a copy with another delay after the first failed attempt. */
    public SubscribeOptions withBackoff(Duration first) {
        return new SubscribeOptions(ackMode, receiptsOnly, maxAttempts, first);
    }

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
