package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.ThreadRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.List;
import java.util.Optional;

/** Identifies a thread, and builds the keys of its rows. Immutable. */
public record ThreadId(String conversation, long root) {
    public byte[] key() {
        return KeyCodec.numbered(conversation, root);
    }

    /** Returns its key in UNREAD_THREADS, where the newest root of a conversation comes first. */
    public byte[] unreadKey(String peer) {
        return KeyCodec.numbered(peer, conversation, Long.MAX_VALUE - root);
    }

    /** Returns its key in THREAD_LISTS, where the latest time comes first. */
    byte[] listKey(String peer, long atMs) {
        return KeyCodec.append(KeyCodec.append(KeyCodec.numbered(peer, Long.MAX_VALUE - atMs), root), conversation);
    }

    /** Decodes a key of UNREAD_THREADS or THREAD_LISTS. */
    public static ThreadId of(Table<Empty> table, byte[] key) {
        int afterPeer = KeyCodec.offsetAfterName(key, 0);
        return table.equals(Tables.UNREAD_THREADS)
                ? new ThreadId(KeyCodec.nameAt(key, afterPeer), Long.MAX_VALUE - KeyCodec.lastNumber(key))
                : new ThreadId(
                        KeyCodec.nameAt(key, afterPeer + 2 * Long.BYTES), KeyCodec.number(key, afterPeer + Long.BYTES));
    }

    /** Returns the sequence of its last stored reply, or 0. */
    public long lastReply(Rows rows) {
        return LabelIndex.last(rows, conversation, LabelIndex.ofThread(root));
    }

    /** Returns the sequences of its first stored replies in the range. */
    public List<Long> replies(Rows rows, Interval range, int max) {
        return LabelIndex.find(rows, conversation, LabelIndex.ofThread(root), range, max);
    }

    /** Returns the peer's state, if it follows the thread. */
    public Optional<ThreadRecord.Follower> follower(Rows rows, String peer) {
        ThreadRecord record = rows.get(Tables.THREADS, key());
        return record == null
                ? Optional.empty()
                : record.getFollowersList().stream()
                        .filter(follower -> follower.getPeer().equals(peer))
                        .findFirst()
                        .or(() -> record.getEarlierFollowers() == 0
                                ? Optional.empty()
                                : EarlierFollowers.find(rows, this, peer));
    }
}
