package io.peerlink.statemachine.state;

import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import org.jspecify.annotations.Nullable;

/** What a group's settings show to a peer. Stateless. */
public final class GroupVisibility {
    private GroupVisibility() {}

    /** Returns the sequence after which a current member can read every stored message. */
    public static long visibleAfter(Rows rows, String group, MemberRecord member) {
        GroupRecord record = rows.get(Tables.GROUPS, KeyCodec.name(group));
        return record != null && record.getSharedHistory()
                ? Math.min(record.getSharedAfter(), member.getAfterSequence())
                : member.getAfterSequence();
    }

    /** Returns the last range that the viewer can read and that starts at or before the sequence, or null. It may end before the sequence. */
    public static @Nullable Interval latestVisible(Rows rows, String conversation, String viewer, long sequence) {
        MemberRecord member = Conversations.isDirect(conversation)
                ? null
                : rows.get(Tables.MEMBERS, KeyCodec.names(conversation, viewer));
        long after = member == null ? Interval.OPEN : visibleAfter(rows, conversation, member);
        return after < sequence
                ? new Interval(after + 1, Interval.OPEN)
                : Entitlements.latest(rows, conversation, viewer, sequence);
    }

    /** Returns true if the viewer's history covers one of the sequences {@code first..last}. */
    public static boolean canRead(Rows rows, String conversation, String viewer, long first, long last) {
        Interval visible = latestVisible(rows, conversation, viewer, last);
        return visible != null && !visible.clip(first, last).isEmpty();
    }

    /** Returns true if a peer could receive or read one of the messages during this current or past membership. */
    public static boolean mayHaveSeen(GroupRecord group, Interval membership, Interval messages) {
        long first = membership.first();
        if (group.getSharedHistory()) {
            first = Math.min(first, group.getSharedAfter() + 1);
        }
        if (group.hasFormerlyShared()
                && membership.first() <= group.getFormerlyShared().getLast() + 1) {
            first = Math.min(first, group.getFormerlyShared().getFirst());
        }
        return !messages.clip(first, membership.last()).isEmpty();
    }

    /** Returns true if this is an announcement group in which the peer is neither an admin nor an owner. */
    public static boolean hidesMembers(Rows rows, String group, String peer) {
        GroupRecord record = Conversations.isDirect(group) ? null : rows.get(Tables.GROUPS, KeyCodec.name(group));
        return record != null
                && record.getAnnouncements()
                && !isAdmin(rows.get(Tables.MEMBERS, KeyCodec.names(group, peer)));
    }

    /** Returns true for an admin or an owner. */
    public static boolean isAdmin(@Nullable MemberRecord member) {
        return member != null && (member.getRole() == Role.ROLE_ADMIN || member.getRole() == Role.ROLE_OWNER);
    }
}
