package io.peerlink.client;

/** A permission of an API token. Any token can list its peer's groups and their members. */
public enum TokenScope {
    /** Send messages, subscribe to receipts only, and read a message's status. */
    SEND,
    /** Receive and acknowledge messages, mark them read, and read status, history and pending messages. */
    RECEIVE,
    /** Manage groups, invitations, the block list and tokens. */
    MANAGE,
    /** Block peers, leave groups, mute conversations, and set the profile and presence. {@link #MANAGE} includes it. */
    SELF,
    /** Everything in {@link #SEND} except sending, scheduling and editing: reactions, typing, retractions and receipts. SEND includes it. */
    INTERACT
}
