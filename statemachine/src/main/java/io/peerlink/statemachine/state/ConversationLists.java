package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;

/**
 * Keeps each peer's direct conversations in the order of their last messages. Groups have no rows here, because that
 * would take a write per member and message. Stateless.
 *
 * <p>A position is a time in 1/1,024 ms that rises with every move. A conversation that is already first in a list does
 * not move, so a steady stream of messages between two peers writes no rows.
 */
public final class ConversationLists {
    private static final int POSITION_BITS = 10;

    private ConversationLists() {}

    /** Returns the key of a conversation in a peer's list. Higher positions sort first. */
    public static byte[] key(String peer, long position, String conversation) {
        return KeyCodec.append(KeyCodec.numbered(peer, Long.MAX_VALUE - position), conversation);
    }

    /** Makes the conversation the first in the inbox owner's list, and returns its position. 0 means not listed. */
    static long moveToFront(
            Transaction transaction, OpenInbox owner, String conversation, long position, long clockMs) {
        if (position != 0 && position == owner.listPosition()) {
            return position;
        }
        if (position != 0) {
            transaction.delete(Tables.CONVERSATION_LISTS, key(owner.peer(), position, conversation));
        }
        long front = Math.max(owner.listPosition(), positionAt(clockMs)) + 1;
        owner.setListPosition(front);
        return insert(transaction, owner.peer(), conversation, front);
    }

    /** Adds a conversation whose last message predates the lists, and returns its position. */
    static long insertOld(Transaction transaction, String peer, String conversation, long activeAtMs) {
        return insert(transaction, peer, conversation, positionAt(activeAtMs));
    }

    private static long insert(Transaction transaction, String peer, String conversation, long position) {
        transaction.put(Tables.CONVERSATION_LISTS, key(peer, position, conversation), Empty.getDefaultInstance());
        return position;
    }

    private static long positionAt(long timeMs) {
        return Math.max(1, Math.min(timeMs, Long.MAX_VALUE >> (POSITION_BITS + 1))) << POSITION_BITS;
    }
}
