package io.peerlink.statemachine.state;

import io.peerlink.state.v1.ShareRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;

/** Counts the messages and bytes that each sender added to an inbox that was at least half full. */
public final class InboxShares {
    private InboxShares() {}

    public static ShareRecord of(Transaction transaction, String peer, String sender) {
        ShareRecord share = transaction.get(Tables.INBOX_SHARES, KeyCodec.names(peer, sender));
        return share == null ? ShareRecord.getDefaultInstance() : share;
    }

    /** Adds to a sender's share. Negative amounts release part of it. */
    public static void add(Transaction transaction, String peer, String sender, long messages, long bytes) {
        ShareRecord before = of(transaction, peer, sender);
        byte[] key = KeyCodec.names(peer, sender);
        if (before.getMessages() + messages == 0) {
            transaction.delete(Tables.INBOX_SHARES, key);
        } else {
            transaction.put(
                    Tables.INBOX_SHARES,
                    key,
                    ShareRecord.newBuilder()
                            .setMessages(before.getMessages() + messages)
                            .setBytes(before.getBytes() + bytes)
                            .build());
        }
    }
}
