package io.peerlink.integration.torture.history;

/** Encodes the records about an issuer's users and their managed group. The field {@code other} is a user, or {@link #BACK_END}. */
public final class GoverningEvents {
    /** Users count from 1. */
    public static final int BACK_END = 0;

    /** The response to a user's request. Only append constants, because the files store ordinals. */
    public enum Answer {
        ACCEPTED,
        SUSPENDED,
        /** No response, or another refusal. */
        OTHER
    }

    private GoverningEvents() {}

    public static Event joined(int user) {
        return of(Kind.USER_JOINED, user);
    }

    public static Event leaving(int user) {
        return of(Kind.USER_LEAVING, user);
    }

    public static Event changing(int user) {
        return of(Kind.SUSPENSION_INVOKED, user);
    }

    /** @param ambiguous whether an attempt has an unknown outcome, and may therefore take effect at any later time */
    public static Event changed(int user, boolean suspended, boolean acknowledged, boolean ambiguous) {
        return of(Kind.SUSPENSION_ENDED, user)
                .code(suspended ? 1 : 0)
                .number(acknowledged ? 1 : 0)
                .extra(ambiguous ? 1 : 0);
    }

    public static boolean suspends(Event changed) {
        return changed.code() == 1;
    }

    public static boolean isAcknowledged(Event changed) {
        return changed.number() == 1;
    }

    public static boolean isAmbiguous(Event changed) {
        return changed.extra() == 1;
    }

    public static Event invoked(int user, long request) {
        return of(Kind.USER_INVOKED, user).number(request);
    }

    /** @param router counts from 1 */
    @SuppressWarnings("EnumOrdinal") // the constants are append only
    public static Event answered(int user, long request, Answer answer, int router) {
        return of(Kind.USER_ANSWERED, user)
                .number(request)
                .code(answer.ordinal())
                .place(router);
    }

    @SuppressWarnings("EnumOrdinal") // the constants are append only
    public static Answer answer(Event answered) {
        return Answer.values()[answered.code()];
    }

    public static Event sending(int sender, long message) {
        return of(Kind.MANAGED_INVOKED, sender).number(message);
    }

    public static Event sent(int sender, long message, long sequence) {
        return of(Kind.MANAGED_SENT, sender).number(message).place(sequence);
    }

    public static Event received(int recipient, long message, long sequence) {
        return of(Kind.MANAGED_RECEIVED, recipient).number(message).place(sequence);
    }

    public static Event stored(long message, long sequence) {
        return of(Kind.MANAGED_STORED, BACK_END).number(message).place(sequence);
    }

    public static Event listed(int peer) {
        return of(Kind.MANAGED_LISTED, peer);
    }

    /** @param kind ROOM_STORED or ROOM_COPIED; {@code other} is then the room */
    public static Event roomItem(Kind kind, int room, long sequence, String content) {
        return of(kind, room).place(sequence).hash(content.hashCode());
    }

    private static Event of(Kind kind, int user) {
        return Event.of(kind, Op.NONE, -1, -1, 0).other(user);
    }
}
