package io.peerlink.statemachine.state;

import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;

/**
 * A task that a tick runs when it is due. Immutable.
 *
 * <p>Tasks are ordered by (type, time, name, number). A task without a name stands for the row that groups all tasks
 * which one entry scheduled for that time.
 *
 * @param type what to do
 * @param timeMs the expiry time, or the start of a retention period
 * @param name the conversation or the peer; empty for a grouped row
 * @param number the first sequence of the message run, or the incarnation; for a grouped row, the entry's index
 * @param upTo the end of the remaining work of a task that runs in parts; 0 if it has not started. For an expiry: the
 *     latest expiry time to process now, 0 for {@code timeMs} alone, or {@link #EVER}
 * @param peer the reader; or the peer that left group {@code name}, in which case both numbers refer to its inbox; or,
 *     for a task that visits a whole conversation, the position of the last {@link Participants.Participant} visited;
 *     or empty
 */
public record ScheduledTask(Type type, long timeMs, String name, long number, long upTo, String peer) {
    /** {@code upTo} of an expiry that leads to the next one of the same run. */
    public static final long EVER = Long.MAX_VALUE;

    private static final int TIME_AT = 1;
    private static final int NAME_AT = TIME_AT + Long.BYTES;

    /** Permanent numbers: they are the first byte of the key. */
    public enum Type {
        /** Messages of a run with this expiry end for whoever lacks them. */
        EXPIRY(1),
        /** A run is deleted once everybody has had it for long enough. */
        RETENTION(2),
        /** An incarnation that was not used for long is forgotten. */
        INCARNATION(3),
        /** What else is owed to a peer of a group that it left ends. */
        LEAVING(4),
        /** Senders are told what else a peer has read. */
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
        LISTING(12);

        private final byte number;

        Type(int number) {
            this.number = (byte) number;
        }
    }

    public ScheduledTask(Type type, long timeMs, String name, long number) {
        this(type, timeMs, name, number, 0, "");
    }

    /** What is left of it. */
    public ScheduledTask rest(long from, long to) {
        return new ScheduledTask(type, timeMs, name, from, to, peer);
    }

    /** What is left of it for the participants behind this place. */
    public ScheduledTask behind(String place, long to) {
        return new ScheduledTask(type, timeMs, name, number, to, place);
    }

    static ScheduledTask group(Type type, long timeMs, long index) {
        return new ScheduledTask(type, timeMs, "", index);
    }

    boolean isGroup() {
        return name.isEmpty();
    }

    /** Whether a key of the table is of such work. */
    public static boolean isOf(Type type, byte[] key) {
        return key[0] == type.number;
    }

    /** Whether the table has a task of this type. */
    public static boolean exists(Rows rows, Type type) {
        byte[] first = firstKey(type);
        return rows.ceiling(Tables.DUE, first, KeyCodec.endOf(first)) != null;
    }

    static byte[] firstKey(Type type) {
        return new byte[] {type.number};
    }

    /** The key above all work of this type up to a time. */
    static byte[] endKey(Type type, long timeMs) {
        return KeyCodec.append(firstKey(type), timeMs + 1);
    }

    static ScheduledTask at(Type type, byte[] key) {
        return new ScheduledTask(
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
