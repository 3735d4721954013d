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
        ShareRecord.Builder share = of(transaction, peer, sender).toBuilder();
        store(
                transaction,
                peer,
                sender,
                share.setMessages(share.getMessages() + messages).setBytes(share.getBytes() + bytes));
    }

    /** Like {@link #add}, for the bytes by which an edit enlarged a message. */
    static void addEdited(Transaction transaction, String peer, String sender, long bytes) {
        if (bytes != 0) {
            ShareRecord.Builder share = of(transaction, peer, sender).toBuilder();
            store(transaction, peer, sender, share.setEditedBytes(share.getEditedBytes() + bytes));
        }
    }

    private static void store(Transaction transaction, String peer, String sender, ShareRecord.Builder share) {
        byte[] key = KeyCodec.names(peer, sender);
        if (share.getMessages() == 0 && share.getEditedBytes() == 0) {
            transaction.delete(Tables.INBOX_SHARES, key);
        } else {
            transaction.put(Tables.INBOX_SHARES, key, share.build());
        }
    }
}
