package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The indexes of managed groups, which {@link Groups} keeps current. A user can be in too many of them to count or sort them per request.
 * Its record therefore holds their number, and they are in its {@linkplain ConversationLists conversation list}. Apply thread only.
 */
public final class ManagedGroups {
    private final Transaction transaction;
    private final long index;
    private final Inboxes inboxes;
    private final long clockMs;

    /** The groups that this entry has moved to the front of their members' lists. */
    private final Set<String> moved = new TreeSet<>();

    ManagedGroups(Transaction transaction, long index, Inboxes inboxes, long clockMs) {
        this.transaction = transaction;
        this.index = index;
        this.inboxes = inboxes;
        this.clockMs = clockMs;
    }

    void created(String issuer, String group) {
        transaction.put(Tables.MANAGED_GROUPS, KeyCodec.names(issuer, group), Empty.getDefaultInstance());
    }

    void deleted(String issuer, String group) {
        transaction.delete(Tables.MANAGED_GROUPS, KeyCodec.names(issuer, group));
    }

    /**
     * Returns the membership with its position in the peer's list.
     *
     * @param importedAtMs the original time of the group's last message if that was imported; otherwise 0
     */
    MemberRecord joined(String group, String peer, MemberRecord member, long importedAtMs) {
        transaction.put(Tables.MANAGED_MEMBERSHIPS, KeyCodec.names(peer, group), Empty.getDefaultInstance());
        count(peer, 1);
        OpenInbox owner = inboxes.of(peer);
        return member.toBuilder()
                .setListPosition(
                        importedAtMs != 0 && ConversationLists.isOld(owner, importedAtMs)
                                ? ConversationLists.insertOld(transaction, peer, group, importedAtMs)
                                : moveToFront(owner, group, 0))
                .setSinceIndex(index)
                .build();
    }

    void left(String group, String peer, MemberRecord member) {
        transaction.delete(Tables.MANAGED_MEMBERSHIPS, KeyCodec.names(peer, group));
        transaction.delete(Tables.CONVERSATION_LISTS, ConversationLists.key(peer, member.getListPosition(), group));
        count(peer, -1);
    }

    /** Moves the group to the front of its members' lists after a message. It writes no row for a list in whose newest bucket it is. */
    public void gotMessage(OpenConversation group, List<OpenInbox> members) {
        String name = group.conversation();
        group.listedByMembers();
        if (!moved.add(name)) {
            return;
        }
        for (OpenInbox inbox : members) {
            byte[] key = KeyCodec.names(name, inbox.peer());
            MemberRecord member = Objects.requireNonNull(transaction.get(Tables.MEMBERS, key));
            long position = moveToFront(inbox, name, member.getListPosition());
            if (position != member.getListPosition()) {
                transaction.put(
                        Tables.MEMBERS,
                        key,
                        member.toBuilder().setListPosition(position).build());
            }
        }
    }

    /** Returns true if the peer is in this many managed groups. A limit of 0 means unlimited. */
    public boolean hasReachedLimit(String peer, int limit) {
        return limit != 0
                && Integer.compareUnsigned(Peers.findOrEmpty(transaction, peer).getManagedGroups(), limit) >= 0;
    }

    private long moveToFront(OpenInbox owner, String group, long position) {
        return ConversationLists.moveToFront(transaction, owner, group, position, clockMs, Formats.VERSION_0_5);
    }

    private void count(String peer, int by) {
        PeerRecord record = Peers.findOrEmpty(transaction, peer);
        transaction.put(
                Tables.PEERS,
                KeyCodec.name(peer),
                record.toBuilder()
                        .setManagedGroups(record.getManagedGroups() + by)
                        .build());
    }
}
