package io.peerlink.statemachine.state;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;

/**
 * One page of a conversation's current and past memberships. A group can have very many, so they are read in pages. Immutable.
 *
 * @param list ordered by position
 * @param hasMore whether more memberships may follow
 */
public record Participants(List<Participant> list, boolean hasMore) {
    /** Encloses the peer's name in the position of a past membership. No name contains this character. */
    private static final String LEFT = "~";

    /** The position after all current memberships. */
    public static final String BEFORE_FORMER = LEFT + LEFT + 0;

    /**
     * @param position the position after which the next page can start
     * @param membership the sequences during which the peer was a member
     */
    public record Participant(String position, String peer, Interval membership) {}

    /**
     * Reads one page: current memberships in name order, followed by past ones.
     *
     * @param after the position after which the page starts; empty for the first page
     */
    public static Participants page(Rows rows, String conversation, String after, int max) {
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
            int nameEnd = after.lastIndexOf(LEFT);
            String peer = after.substring(LEFT.length(), nameEnd);
            long number = Long.parseLong(after.substring(nameEnd + LEFT.length()));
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

    /** Like {@link #page}, for those that can be recipients. A channel has none. */
    public static Participants recipients(Rows rows, String conversation, String after, int max) {
        return Groups.isChannel(rows, conversation)
                ? new Participants(List.of(), false)
                : page(rows, conversation, after, max);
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

    /** Returns true if participants may follow this position, which is on the page or is the position that the page started after. */
    public boolean hasMoreAfter(String position) {
        return hasMore || (!list.isEmpty() && !list.getLast().position().equals(position));
    }
}
