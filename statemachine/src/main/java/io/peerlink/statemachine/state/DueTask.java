package io.peerlink.statemachine.state;

import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.OptionalLong;

/**
 * A task that a tick runs when it is due. Immutable.
 *
 * <p>Tasks are ordered by (type, time, name, number). A task without a name represents the row that groups all tasks which one entry
 * scheduled for that time.
 *
 * @param type the kind of task
 * @param timeMs the expiry time, or the start of a retention period
 * @param name the conversation or the peer; empty for a grouped row
 * @param number the first sequence of the message run, or the incarnation; for a grouped row, the entry's index
 * @param upTo the end of the remaining work of a task that runs in parts; 0 if it has not started. For an expiry: the latest expiry time to
 *     process now, 0 for {@code timeMs} alone, or {@link #UNBOUNDED}
 * @param peer the reader; or the peer that left group {@code name}, in which case both numbers refer to its inbox; or, for a task that
 *     visits a whole conversation, the position of the last {@link Participants.Participant} visited; or empty
 */
public record DueTask(Type type, long timeMs, String name, long number, long upTo, String peer) {
    /** The {@code upTo} value of an expiry task that schedules the next expiry of the same run. */
    public static final long UNBOUNDED = Long.MAX_VALUE;

    private static final int TIME_AT = 1;
    private static final int NAME_AT = TIME_AT + Long.BYTES;

    /** The task types. Their numbers are permanent, because they form the first byte of the key. */
    public enum Type {
        /** Expires a run's messages for the recipients that have not confirmed them. */
        EXPIRY(1),
        /** Before log format 14: deletes a run that has been final for every recipient for the retention time. */
        RETENTION(2),
        /** Deletes an incarnation that has been idle for the retention time. */
        INCARNATION(3),
        /** Ends the remaining pending group messages of a peer that left the group. */
        LEAVING(4),
        /** Sends the remaining read receipts of a read mark. */
        READING(5),
        /** The confirmed inbox rows of peer {@code name} with keys from {@code number} to {@code upTo} are deleted. */
        CONFIRMED_INBOX(6),
        /** Peer {@code name} may have unconfirmed receipts from this time or earlier, which expire. */
        RECEIPTS(7),
        /** The idempotency key {@code number, upTo} of sender {@code name} and recipient {@code peer} is deleted. */
        IDEMPOTENCY_KEY(8),
        /** Lease {@code number} of worker {@code peer} in queue {@code name} ends, unless it was extended. */
        LEASE(9),
        /** Jobs {@code number} to {@code upTo} of queue {@code name} expire, become available, or fail with their queue. */
        JOBS(10),
        /** The reply of peer {@code name} to message {@code number} is deleted; {@code peer} is "requester conversation". */
        REPLY(11),
        /** The conversations after {@code name} that predate the conversation lists are added to them. */
        LISTING(12),
        /** Schedule {@code number} of sender {@code name} is released. */
        SCHEDULE(13),
        /** The row of the ended schedule {@code number} of sender {@code name} is deleted. */
        ENDED_SCHEDULE(14),
        /** The erasure of peer {@code name} takes its next step. */
        ERASURE(15),
        /** A purge starts after the configured delay, unless one has started since log index {@code number}. */
        PURGE(16),
        /** Like {@link #PURGE}, without the configured delay. */
        URGENT_PURGE(17),
        /** Fails the next batch of the schedules that sender {@code name} created with its revoked token {@code number}. */
        REVOCATION(18),
        /** The migration to log format 15 continues in phase {@code number}, at the key that {@code peer} has in hex. */
        INDEXING(19),
        /** The deleted and retracted messages {@code number} to {@code upTo} of conversation {@code name} lose their reactions. */
        CHANGE_CLEANUP(20),
        /** Like {@link #INDEXING}, for the migration to log format 16. */
        TEXT_MIGRATION(21),
        /** The final states of the trimmed messages {@code number} to {@code upTo} of conversation {@code name} are deleted. */
        FINAL_STATES(22),
        /** The ended lease {@code number} of worker {@code peer} in queue {@code name} is forgotten. */
        ENDED_LEASE(23),
        /** The messages {@code number} to {@code upTo} of group {@code name}, whose history is deleted, are cancelled. */
        HISTORY_DELETION(24),
        /** The deleted channel {@code name}, whose last sequence is {@code number}, loses its members after {@code peer}. */
        CHANNEL_DELETION(25),
        /** The threads up to root {@code number} that a mark has read leave the unread ones. {@code name} is "peer conversation". */
        THREAD_READING(26),
        /** Peer {@code name} stops following the threads of conversations that it has left, from the position that {@code peer} has in hex. */
        FOLLOW_CLEANUP(27),
        /** The threads {@code number} to {@code upTo} of conversation {@code name} are deleted if they have no stored message. */
        THREAD_CLEANUP(28),
        /** The sign-in link {@code number} of user {@code name} expires. The name is "*" for a link that creates new users. */
        SIGN_IN_LINKS(29),
        /** Thread {@code number} of conversation {@code name} becomes unread for its earlier followers after {@code peer}. */
        THREAD_REPLIED(30),
        /** The public groups after {@code peer} are added to the index by size, which log format 20 introduces. */
        SIZE_INDEXING(31);

        private final byte number;

        Type(int number) {
            this.number = (byte) number;
        }
    }

    public DueTask(Type type, long timeMs, String name, long number) {
        this(type, timeMs, name, number, 0, "");
    }

    /** Returns the follow-up task for the remaining range. */
    public DueTask rest(long from, long to) {
        return new DueTask(type, timeMs, name, from, to, peer);
    }

    /** Returns the follow-up task for the participants after this position. */
    public DueTask after(String position, long to) {
        return new DueTask(type, timeMs, name, number, to, position);
    }

    static DueTask group(Type type, long timeMs, long index) {
        return new DueTask(type, timeMs, "", index);
    }

    boolean isGroup() {
        return name.isEmpty();
    }

    /** Returns true if a key of the DUE table belongs to a task of this type. */
    public static boolean isOf(Type type, byte[] key) {
        return key[0] == type.number;
    }

    /** Returns true if a task of this type is scheduled. */
    public static boolean exists(Rows rows, Type type) {
        byte[] first = firstKey(type);
        return rows.ceiling(Tables.DUE, first, KeyCodec.endOf(first)) != null;
    }

    /** Returns the time of the earliest task of this type, if that is at most {@code upToMs}. */
    public static OptionalLong earliest(Rows rows, Type type, long upToMs) {
        var row = rows.ceiling(Tables.DUE, firstKey(type), endKey(type, upToMs));
        return row == null ? OptionalLong.empty() : OptionalLong.of(KeyCodec.number(row.key(), TIME_AT));
    }

    public static byte[] firstKey(Type type) {
        return new byte[] {type.number};
    }

    /** Returns the exclusive upper bound of the keys of this type with a time up to {@code timeMs}. */
    public static byte[] endKey(Type type, long timeMs) {
        return KeyCodec.append(firstKey(type), timeMs + 1);
    }

    static DueTask at(Type type, byte[] key) {
        return new DueTask(
                type, KeyCodec.number(key, TIME_AT), KeyCodec.nameAt(key, NAME_AT), KeyCodec.lastNumber(key));
    }

    byte[] key() {
        byte[] rest = KeyCodec.numbered(name, number);
        byte[] start = KeyCodec.append(firstKey(type), timeMs);
        byte[] key = new byte[start.length + rest.length];
        System.arraycopy(start, 0, key, 0, start.length);
        System.arraycopy(rest, 0, key, start.length, rest.length);
        return key;
    }
}
