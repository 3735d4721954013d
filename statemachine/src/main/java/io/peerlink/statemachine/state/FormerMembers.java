package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.FormerMemberRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The peers that have left each group. The rows are never deleted, because a former member may keep copies of trimmed messages. Stateless. */
public final class FormerMembers {
    private FormerMembers() {}

    public static @Nullable FormerMemberRecord find(Rows rows, String group, String peer) {
        return rows.get(Tables.FORMER_MEMBERS, KeyCodec.names(group, peer));
    }

    /** Returns true if a membership of the peer has ended. One that ended before the group's first message has only its tenure, until that is trimmed. */
    public static boolean hasLeft(Rows rows, String group, String peer) {
        FormerMemberRecord former = find(rows, group, peer);
        byte[] tenures = KeyCodec.prefix(group, peer);
        return (former != null && !former.getNeverMember())
                || rows.ceiling(Tables.TENURES, tenures, KeyCodec.endOf(tenures)) != null;
    }

    public static Interval membership(FormerMemberRecord former) {
        return new Interval(former.getAfterSequence() + 1, former.getUntilSequence());
    }

    /** Returns the groups and queues that the peer has left at least once, by name. */
    public static List<String> groupsOf(Rows rows, String peer, String afterGroup, int max) {
        byte[] prefix = KeyCodec.prefix(peer);
        return rows
                .page(
                        Tables.FORMER_MEMBERSHIPS,
                        KeyCodec.after(KeyCodec.names(peer, afterGroup)),
                        KeyCodec.endOf(prefix),
                        max)
                .stream()
                .map(row -> KeyCodec.nameAt(row.key(), prefix.length))
                .toList();
    }

    /** Records a past membership. A group without messages gets no row, so a name that can be freed has none. */
    public static void add(Transaction transaction, String group, String peer, Interval membership, boolean couldSend) {
        add(transaction, group, peer, membership, couldSend, false);
    }

    /** Records the messages of a sender that is not a member, so that its export and its erasure find them. */
    public static void addSender(Transaction transaction, String group, String sender, Interval messages) {
        add(transaction, group, sender, messages, true, true);
    }

    /** Records an imported mention, so that the erasure of the peer finds it. */
    public static void addMentioned(Transaction transaction, String group, String peer, Interval messages) {
        add(transaction, group, peer, messages, false, true);
    }

    private static void add(
            Transaction transaction,
            String group,
            String peer,
            Interval membership,
            boolean couldSend,
            boolean outsider) {
        if (membership.last() == 0) {
            return;
        }
        FormerMemberRecord.Builder former = FormerMemberRecord.newBuilder()
                .setAfterSequence(membership.first() - 1)
                .setUntilSequence(membership.last())
                .setCouldSend(couldSend)
                .setNeverMember(outsider);
        FormerMemberRecord before = find(transaction, group, peer);
        if (before == null) {
            transaction.put(Tables.FORMER_MEMBERSHIPS, KeyCodec.names(peer, group), Empty.getDefaultInstance());
        } else {
            former.setAfterSequence(Math.min(former.getAfterSequence(), before.getAfterSequence()))
                    .setUntilSequence(Math.max(former.getUntilSequence(), before.getUntilSequence()))
                    .setCouldSend(couldSend || before.getCouldSend())
                    .setNeverMember(outsider && before.getNeverMember());
        }
        transaction.put(Tables.FORMER_MEMBERS, KeyCodec.names(group, peer), former.build());
    }
}
