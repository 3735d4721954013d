package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;

/**
 * Keeps each peer's direct conversations and managed groups in the order of their last messages. Other groups have no rows here, because
 * that takes a read per member and message, and a peer has few of them. Stateless.
 *
 * <p>A list is a sequence of buckets. A bucket's position is the time at which it opened, in 1/1,024 ms. A message moves its conversation
 * to the newest bucket, and writes no row if it is already there. Every conversation of a bucket was thus last active before those of all
 * newer buckets, and readers get the exact order by sorting each bucket. Before log format 15, every move opens a bucket.
 */
public final class ConversationLists {
    private static final int POSITION_BITS = 10;

    // The three limits are part of the log format.
    /** A peer that alternates among at most this many conversations stops moving them, however slow they are. */
    private static final int BUCKET_SIZE = 128;
    /**
     * A bucket can exceed its usual size until it has this age, so that the conversations of a busy peer move about this often. From log
     * format 16, it starts to do so only for a conversation that leaves such a young bucket.
     */
    private static final long BUCKET_MS_MIN = 60_000;
    /** Bounds the rows that a reader must sort. */
    private static final int BUCKET_SIZE_MAX = 4_096;

    private ConversationLists() {}

    /** Returns the key of a conversation in a peer's list. Higher positions sort first. */
    public static byte[] key(String peer, long position, String conversation) {
        return KeyCodec.append(KeyCodec.numbered(peer, Long.MAX_VALUE - position), conversation);
    }

    /**
     * Puts the conversation into the newest bucket of the inbox owner's list, and returns that bucket's position.
     *
     * @param position the conversation's current one; 0 if it is not listed
     * @param format the cluster format, which selects the rules for buckets
     */
    static long moveToFront(
            Transaction transaction, OpenInbox owner, String conversation, long position, long clockMs, int format) {
        boolean shared = format >= Formats.VERSION_0_4;
        // Readers do not sort a bucket of an older format, so it never becomes a shared one.
        boolean outdated = shared && owner.listBucketSize() == 0;
        if (position != 0 && position == owner.listPosition() && !outdated) {
            return position;
        }
        if (position != 0) {
            transaction.delete(Tables.CONVERSATION_LISTS, key(owner.peer(), position, conversation));
        }
        if (shared
                && !outdated
                && hasRoom(owner, clockMs, format < Formats.VERSION_0_5 || isYoung(position, clockMs))) {
            owner.setListFront(owner.listPosition(), owner.listBucketSize() + 1);
        } else {
            owner.setListFront(Math.max(owner.listPosition(), positionAt(clockMs)) + 1, shared ? 1 : 0);
        }
        return insert(transaction, owner.peer(), conversation, owner.listPosition());
    }

    /** @param mayGrow whether this conversation can make the bucket exceed its usual size */
    private static boolean hasRoom(OpenInbox owner, long clockMs, boolean mayGrow) {
        long size = owner.listBucketSize();
        return size < BUCKET_SIZE
                || ((mayGrow || size > BUCKET_SIZE)
                        && size < BUCKET_SIZE_MAX
                        && isYoung(owner.listPosition(), clockMs));
    }

    private static boolean isYoung(long position, long clockMs) {
        return position != 0 && clockMs - (position >> POSITION_BITS) < BUCKET_MS_MIN;
    }

    /** Returns true if a conversation that was last active at this time would be listed behind the owner's newest bucket. */
    static boolean isOld(OpenInbox owner, long activeAtMs) {
        return owner.listPosition() == 0 || positionAt(activeAtMs) < owner.listPosition();
    }

    /** Adds a conversation whose last message predates the lists or was imported, and returns its position. */
    static long insertOld(Transaction transaction, String peer, String conversation, long activeAtMs) {
        return insert(transaction, peer, conversation, positionAt(activeAtMs));
    }

    private static long insert(Transaction transaction, String peer, String conversation, long position) {
        transaction.put(Tables.CONVERSATION_LISTS, key(peer, position, conversation), Empty.getDefaultInstance());
        return position;
    }

    private static long positionAt(long timeMs) {
        return Math.clamp(timeMs, 1, Long.MAX_VALUE >> (POSITION_BITS + 1)) << POSITION_BITS;
    }
}
