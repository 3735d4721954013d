package io.peerlink.statemachine.state;

import io.peerlink.statemachine.store.KeyCodec;

/**
 * Work that a tick does when its time has come: (type, time, name, number), in this order; or, without a name, the row of all
 * work that one entry left for that time. Immutable.
 *
 * @param type what to do
 * @param timeMs when: an expiry; or the time since which a retention counts
 * @param name the conversation or the peer; empty: a group
 * @param number first sequence of the message run, or the incarnation; of a group the entry's index
 * @param upTo where the rest of work that is done in portions ends; 0: it was not begun. Of an expiry: the last time to which
 *     messages live that end now, 0 for {@code timeMs} alone, or {@link #EVER}
 * @param peer who has read; or who left the group {@code name}, of whose inbox the two numbers are then; of work about
 *     everybody in a conversation the place of the last {@link Participants.Participant} that had its turn; or
 *     empty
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
        CONFIRMED_INBOX(6);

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
