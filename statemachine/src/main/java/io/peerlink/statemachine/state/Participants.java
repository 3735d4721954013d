package io.peerlink.statemachine.state;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;

/**
 * Memberships in a conversation, running and ended. Of a group there may be very many, so a look ends after a number of them, and
 * another goes on behind the last. Immutable.
 *
 * @param list in the order of their places
 * @param hasMore whether there may be others behind them
 */
public record Participants(List<Participant> list, boolean hasMore) {
    /** In the place of who left, before the name and behind it: no name has it. */
    private static final String LEFT = "~";

    /**
     * @param place behind which another look may go on
     * @param membership which messages were for the peer, its own apart
     */
    public record Participant(String place, String peer, Interval membership) {}

    /**
     * Running memberships by peer, then ended ones.
     *
     * @param after the place behind which to begin; empty: with the first
     */
    public static Participants some(Rows rows, String conversation, String after, int max) {
        List<Participant> found = new ArrayList<>();
        if (Conversations.isDirect(conversation)) {
            Interval everything = new Interval(1, Interval.OPEN);
            Conversations.sides(conversation).stream()
                    .distinct()
                    .filter(side -> side.compareTo(after) > 0)
                    .forEach(side -> found.add(new Participant(side, side, everything)));
            return new Participants(List.copyOf(found), false);
        }
        byte[] prefix = KeyCodec.prefix(conversation);
        byte[] former = prefix;
        if (after.startsWith(LEFT)) {
            int behindName = after.lastIndexOf(LEFT);
            String peer = after.substring(LEFT.length(), behindName);
            long number = Long.parseLong(after.substring(behindName + LEFT.length()));
            former = KeyCodec.after(KeyCodec.numbered(conversation, peer, number));
        } else {
            byte[] from = after.isEmpty() ? prefix : KeyCodec.after(KeyCodec.names(conversation, after));
            addMembers(rows, prefix, from, max, found);
        }
        if (found.size() < max) {
            addFormer(rows, prefix, former, max, found);
        }
        return new Participants(List.copyOf(found), found.size() >= max);
    }

    private static void addMembers(Rows rows, byte[] prefix, byte[] from, int max, List<Participant> found) {
        rows.scan(Tables.MEMBERS, from, KeyCodec.endOf(prefix), row -> {
            String peer = KeyCodec.nameAt(row.key(), prefix.length);
            found.add(new Participant(peer, peer, new Interval(row.value().getAfterSequence() + 1, Interval.OPEN)));
            return found.size() < max;
        });
    }

    private static void addFormer(Rows rows, byte[] prefix, byte[] from, int max, List<Participant> found) {
        rows.scan(Tables.TENURES, from, KeyCodec.endOf(prefix), row -> {
            String peer = KeyCodec.nameAt(row.key(), prefix.length);
            long after = row.lastNumber();
            found.add(new Participant(
                    LEFT + peer + LEFT + after,
                    peer,
                    new Interval(after + 1, row.value().getUntilSequence())));
            return found.size() < max;
        });
    }

    /** Whether others may be behind this place: that of one of them, or where the look began. */
    public boolean hasBehind(String place) {
        return hasMore || (!list.isEmpty() && !list.get(list.size() - 1).place().equals(place));
    }
}
