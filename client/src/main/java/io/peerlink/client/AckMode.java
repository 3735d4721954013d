package io.peerlink.client;

/** Determines when the client acknowledges a received message. Select it with {@link SubscribeOptions}. */
public enum AckMode {
    /** The client acknowledges a message when the handler returns normally. */
    AUTO,
    /** The application acknowledges each message by calling {@link IncomingMessage#ack()}. */
    MANUAL,
    /** The client acknowledges neither messages nor receipts. The next session receives all of them again. */
    NEVER
}
