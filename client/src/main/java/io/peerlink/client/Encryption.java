package io.peerlink.client;

/** The result of decrypting and verifying a received message. Check {@link #isReadable()} before using the body. */
public enum Encryption {
    /** The message was not encrypted. Routers could have read or forged it. */
    NONE,
    /** The message was decrypted, and is signed with the sender's pinned key. The first key seen is pinned. */
    VERIFIED,
    /**
     * Like {@link #VERIFIED}, but signed with a key that was pinned before the user accepted a new one. Occurs only in
     * history.
     */
    FORMER_KEY,
    /**
     * The message is signed with a key other than the sender's pinned key, and was not decrypted. Accept the new key
     * with {@link PeerLinkClient#acceptKeys}, then read the message from the history.
     */
    KEY_CHANGED,
    /**
     * The message is not signed by its sender, or was sealed for another recipient, conversation or cluster. It was not
     * decrypted.
     */
    FORGED,
    /** The message is authentic, but was already seen at another position in the conversation. It was not decrypted. */
    REPLAYED,
    /** The message was encrypted for a key that this client does not have. */
    NO_KEY,
    /** The body is not a sealed message in a format that this version supports. */
    UNREADABLE,
    /**
     * The message was not decrypted, because end-to-end encryption is disabled or its files cannot be read or written.
     */
    NOT_OPENED;

    /** Returns true if the body is plaintext, and false if it holds the raw bytes of a sealed message. */
    public boolean isReadable() {
        return this == NONE || this == VERIFIED || this == FORMER_KEY;
    }
}
