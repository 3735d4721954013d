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
    /** The rights of a managed group's back end. It is never stored. */
    public static final MemberRecord MANAGER =
            MemberRecord.newBuilder().setRole(Role.ROLE_OWNER).build();

    private GroupVisibility() {}

    /** Returns true if the peer is the back end of the issuer that manages the group. */
    public static boolean manages(Rows rows, String group, String peer) {
        return manages(rows, Groups.findOrEmpty(rows, group), peer);
    }

    private static boolean manages(Rows rows, GroupRecord group, String peer) {
        String issuer = group.getManagedBy();
        return !issuer.isEmpty() && Peers.isBackEndOf(Peers.findOrEmpty(rows, peer), issuer);
    }

    /** Returns true if an issuer manages the group, and the peer is neither its user nor its back end. */
    public static boolean isOutsider(Rows rows, GroupRecord group, String peer) {
        String issuer = group.getManagedBy();
        return !issuer.isEmpty()
                && !Peers.findOrEmpty(rows, peer).getIssuer().equals(issuer)
                && !manages(rows, group, peer);
    }

    /** Returns what the peer may do and read in a group: {@link #MANAGER}, its membership, or null. It says nothing about who receives. */
    public static @Nullable MemberRecord rights(Rows rows, String group, String peer) {
        if (Conversations.isDirect(group)) {
            return null;
        }
        GroupRecord record = Groups.findOrEmpty(rows, group);
        if (manages(rows, record, peer)) {
            return MANAGER;
        }
        return record.getDissolving() ? null : rows.get(Tables.MEMBERS, KeyCodec.names(group, peer));
    }

    /** Returns true if the peer may query the conversation, as a current or former participant or as its manager. */
    public static boolean knows(Rows rows, String conversation, String peer) {
        return Entitlements.isParticipant(rows, conversation, peer) || manages(rows, conversation, peer);
    }

    /** Returns the sequence after which a current member can read every stored message. */
    public static long visibleAfter(Rows rows, String group, MemberRecord member) {
        GroupRecord record = rows.get(Tables.GROUPS, KeyCodec.name(group));
        long own = member.hasImportedAfter()
                ? Math.min(member.getImportedAfter(), member.getAfterSequence())
                : member.getAfterSequence();
        return record != null && record.getSharedHistory() ? Math.min(record.getSharedAfter(), own) : own;
    }

    /** Returns the last range that the viewer can read and that starts at or before the sequence, or null. It may end before the sequence. */
    public static @Nullable Interval latestVisible(Rows rows, String conversation, String viewer, long sequence) {
        if (!Conversations.isDirect(conversation)
                && Groups.findOrEmpty(rows, conversation).getHistoryDeleted()) {
            return null;
        }
        MemberRecord member = rights(rows, conversation, viewer);
        long after = member == null ? Interval.OPEN : visibleAfter(rows, conversation, member);
        return after < sequence
                ? new Interval(after + 1, Interval.OPEN)
                : Entitlements.latest(rows, conversation, viewer, sequence);
    }

    /** Returns true if the viewer's history covers one of the sequences {@code first..last}. */
    public static boolean canRead(Rows rows, String conversation, String viewer, long first, long last) {
        Interval visible = latestVisible(rows, conversation, viewer, last);
        if (visible == null || !visible.isEmpty() || visible.last() < first) {
            return visible != null && !visible.clip(first, last).isEmpty();
        }
        // Nothing was sent during that membership, but an earlier one may cover a part of the range.
        boolean[] found = {false};
        Entitlements.walk(rows, conversation, viewer, new Interval(first, visible.last()), part -> {
            found[0] = true;
            return false;
        });
        return found[0];
    }

    /** Returns true if the peer received this sender's message, or can read it in a channel. */
    public static boolean showsStatus(Rows rows, String conversation, long sequence, String sender, String peer) {
        return Groups.isChannel(rows, conversation)
                ? canRead(rows, conversation, peer, sequence, sequence)
                : Entitlements.isRecipient(rows, conversation, sequence, sender, peer);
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
        return Groups.findOrEmpty(rows, group).getAnnouncements() && !isAdmin(rights(rows, group, peer));
    }

    /** Returns true for an admin or an owner. */
    public static boolean isAdmin(@Nullable MemberRecord member) {
        return member != null && (member.getRole() == Role.ROLE_ADMIN || member.getRole() == Role.ROLE_OWNER);
    }
}
