package io.peerlink.statemachine.state;

import io.peerlink.state.v1.ShareRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;

/** The rows that count what each sender added to an inbox that was at least half full. Stateless. */
public final class InboxShares {
    private InboxShares() {}

    public static ShareRecord of(Transaction transaction, String peer, String sender) {
        ShareRecord share = transaction.get(Tables.INBOX_SHARES, KeyCodec.names(peer, sender));
        return share == null ? ShareRecord.getDefaultInstance() : share;
    }

    /** Negative amounts release a part of the share. */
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
