package io.peerlink.statemachine.state;

import io.peerlink.state.v1.ThreadRecord.Follower;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The followers for which a thread's row has no room. Each has a row of its own, which a reply does not rewrite. The key separates those
 * that have read all replies, because only they need a change after the next one. Stateless.
 */
final class EarlierFollowers {
    private static final long UNREAD = 0;
    private static final long READ = 1;

    private EarlierFollowers() {}

    /** A follower that replies returns to the thread's row, so the last reply is another peer's. */
    static Optional<Follower> find(Rows rows, ThreadId thread, String peer) {
        return Stream.of(UNREAD, READ)
                .flatMap(part -> Stream.ofNullable(rows.get(Tables.EARLIER_FOLLOWERS, key(thread, part, peer))))
                .findFirst()
                .map(follower -> follower.toBuilder()
                        .setLastReply(thread.lastReply(rows))
                        .build());
    }

    static void put(Transaction transaction, ThreadId thread, Follower follower) {
        transaction.put(Tables.EARLIER_FOLLOWERS, key(thread, follower), follower);
    }

    static void delete(Transaction transaction, ThreadId thread, Follower follower) {
        transaction.delete(Tables.EARLIER_FOLLOWERS, key(thread, follower));
    }

    /** Returns the followers that had read all replies when their rows were written, by name. */
    static List<Follower> listedAsRead(Rows rows, ThreadId thread, String afterPeer, int max) {
        return page(rows, thread, KeyCodec.after(key(thread, READ, afterPeer)), max);
    }

    static List<Follower> first(Rows rows, ThreadId thread, int max) {
        return page(rows, thread, thread.key(), max);
    }

    private static List<Follower> page(Rows rows, ThreadId thread, byte[] from, int max) {
        return rows.page(Tables.EARLIER_FOLLOWERS, from, KeyCodec.append(thread.key(), READ + 1), max).stream()
                .map(Row::value)
                .toList();
    }

    private static byte[] key(ThreadId thread, Follower follower) {
        return key(thread, follower.getListedAtMs() == 0 ? UNREAD : READ, follower.getPeer());
    }

    private static byte[] key(ThreadId thread, long part, String peer) {
        return KeyCodec.append(KeyCodec.append(thread.key(), part), peer);
    }
}
