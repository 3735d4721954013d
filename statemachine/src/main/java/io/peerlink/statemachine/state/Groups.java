package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.state.v1.BanRecord;
import io.peerlink.state.v1.FloorRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.GroupRecordOrBuilder;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.NameRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.Role;
import io.peerlink.state.v1.TenureRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.MessageRetention;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Groups with their members, roles and bans. Apply thread only.
 *
 * <p>Invariants: MEMBERS holds the same pairs as MEMBERSHIPS and MANAGED_MEMBERSHIPS together, and the counts in a GroupRecord match the group's rows.
 */
public final class Groups {
    /** The limit on former readers recorded per group. Only admins can assign the reader role, but any peer can create a group. */
    private static final int FORMER_READERS_MAX = 10_000;

    /** The memberships that the deletion of a channel ends at once. Ticks end the others. */
    private static final int DISSOLVED_AT_ONCE = 100;

    private final Transaction transaction;
    private final EntryState.Entry entry;
    private final MemberCache cache;
    private final Inboxes inboxes;
    private final Messages messages;
    private final FeedRows feed;
    private final TaskQueue taskQueue;
    private final long clockMs;
    private final ManagedGroups managed;
    private final List<Effect> effects = new ArrayList<>();
    private long changes;

    Groups(
            Transaction transaction,
            EntryState.Entry entry,
            MemberCache cache,
            Inboxes inboxes,
            Messages messages,
            FeedRows feed,
            TaskQueue taskQueue,
            long clockMs) {
        this.transaction = transaction;
        this.entry = entry;
        this.cache = cache;
        this.inboxes = inboxes;
        this.messages = messages;
        this.feed = feed;
        this.taskQueue = taskQueue;
        this.clockMs = clockMs;
        this.managed = new ManagedGroups(transaction, entry.position().index(), inboxes, clockMs);
    }

    public ManagedGroups managed() {
        return managed;
    }

    /** Returns a counter that increases with every membership or role change in this entry. */
    public long changes() {
        return changes;
    }

    /** Creates a group or queue under an unused name, with the creator as its first member. */
    public void create(NameKind kind, String group, String creator, Role role, boolean isPrivate) {
        PeerRecord peer = Peers.findOrEmpty(transaction, creator);
        String issuer = entry.reached(Formats.VERSION_0_5) ? Isolation.sideOfCreator(peer) : "";
        GroupRecord.Builder record = GroupRecord.newBuilder()
                .setCreatedBy(creator)
                .setPrivate(isPrivate)
                .setIssuer(issuer);
        if (issuer.isEmpty() && peer.getFormerSidesCount() > 0) {
            record.setCreatorSide(peer.getFormerSidesCount());
            transaction.put(
                    Tables.PEERS,
                    KeyCodec.name(creator),
                    peer.toBuilder().setHasGroupWithoutSide(true).build());
        }
        create(kind, group, record);
        join(group, creator, 0, role);
    }

    /** Creates a private group without members under an unused name. */
    public void createManaged(String group, String issuer, String creator) {
        create(
                NameKind.GROUP,
                group,
                GroupRecord.newBuilder()
                        .setCreatedBy(creator)
                        .setPrivate(true)
                        .setIssuer(issuer)
                        .setManagedBy(issuer));
        managed.created(issuer, group);
        feed.created(issuer, group);
    }

    /** Hands a new managed group to the user that created it, as its owner. */
    public void giveToCreator(String group, String creator) {
        store(group, existing(group).setCreatedByUser(true));
        join(group, creator, 0, Role.ROLE_OWNER);
    }

    private void create(NameKind kind, String group, GroupRecord.Builder record) {
        transaction.put(
                Tables.NAMES,
                KeyCodec.name(group),
                NameRecord.newBuilder().setKind(kind).build());
        store(group, record.setCreatedAtMs(clockMs).setGeneration(generation(transaction, group)));
        if (kind == NameKind.GROUP && !record.getPrivate()) {
            setPublic(group, true);
        }
    }

    /** Updates the indexes of public groups. The one by name exists since log format 16. */
    public void setPublic(String group, boolean isPublic) {
        if (!entry.reached(Formats.VERSION_0_5)) {
            return;
        }
        boolean hasSizes = entry.reached(Formats.VERSION_0_9);
        if (isPublic) {
            transaction.put(Tables.PUBLIC_GROUPS, KeyCodec.name(group), Empty.getDefaultInstance());
            if (hasSizes) {
                LargestGroups.add(transaction, group, existing(group).getMemberCount());
            }
        } else if (isIndexed(group)) {
            transaction.delete(Tables.PUBLIC_GROUPS, KeyCodec.name(group));
            if (hasSizes) {
                LargestGroups.remove(transaction, group, existing(group).getMemberCount());
            }
        }
    }

    private boolean isIndexed(String group) {
        return transaction.get(Tables.PUBLIC_GROUPS, KeyCodec.name(group)) != null;
    }

    /** Call it before the record is stored. */
    private void countMembers(String group, GroupRecord.Builder record, int by) {
        if (entry.reached(Formats.VERSION_0_9) && !record.getPrivate() && isIndexed(group)) {
            LargestGroups.remove(transaction, group, record.getMemberCount());
            LargestGroups.add(transaction, group, record.getMemberCount() + by);
        }
        record.setMemberCount(record.getMemberCount() + by);
    }

    /** Returns the group, or an empty record if no group has ever had this name. */
    public static GroupRecord findOrEmpty(Rows rows, String group) {
        GroupRecord record = Conversations.isDirect(group) ? null : rows.get(Tables.GROUPS, KeyCodec.name(group));
        return record == null ? GroupRecord.getDefaultInstance() : record;
    }

    public boolean isManaged(String group) {
        return !findOrEmpty(transaction, group).getManagedBy().isEmpty();
    }

    /** Returns true for a channel, even a deleted one. */
    public static boolean isChannel(Rows rows, String conversation) {
        return findOrEmpty(rows, conversation).getChannel();
    }

    public boolean isChannel(String conversation) {
        return isChannel(transaction, conversation);
    }

    /** Returns true if the group has rows in its members' conversation lists, and counts towards their managed groups. */
    private boolean isListed(String group) {
        return isManaged(group) && !isChannel(group);
    }

    /** Makes a new group a channel or a room for two, before a managed one has members. */
    public void setKind(String group, boolean channel, boolean pair) {
        store(group, existing(group).setChannel(channel).setPair(pair));
    }

    /** Returns the group, or null if no group has ever had this name. */
    public @Nullable GroupRecord find(String group) {
        return transaction.get(Tables.GROUPS, KeyCodec.name(group));
    }

    public void join(String group, String peer, long afterSequence, Role role) {
        MemberRecord member = MemberRecord.newBuilder()
                .setAfterSequence(afterSequence)
                .setSinceMs(clockMs)
                .setRole(role)
                .setAfterInboxSequence(inboxes.of(peer).head())
                .build();
        if (isListed(group)) {
            member = managed.joined(group, peer, member, messages.of(group).importedAtMs());
        } else {
            transaction.put(Tables.MEMBERSHIPS, KeyCodec.names(peer, group), Empty.getDefaultInstance());
            cache.changed(peer, 1);
        }
        transaction.put(Tables.MEMBERS, KeyCodec.names(group, peer), member);
        cache.changed(group, peer, true);
        reportMember(group, peer);
        GroupRecord.Builder record = existing(group);
        countMembers(group, record, 1);
        record.setOwnerCount(record.getOwnerCount() + owners(member));
        Pairs.admit(record, peer);
        changed(group, record.clearImporting());
    }

    /** Gives places of a room for two to users, without making them members. */
    public void givePlaces(String group, List<String> users) {
        GroupRecord.Builder record = existing(group);
        users.forEach(user -> Pairs.admit(record, user));
        if (!record.getPairUsersList().equals(existing(group).getPairUsersList())) {
            changed(group, record);
        }
    }

    /**
     * Records that a group which has never had a member imports messages. The first member ends that.
     *
     * @param users the senders, which take the places of a room for two
     */
    public void startImport(String group, Collection<String> users) {
        GroupRecord.Builder record = existing(group).setImporting(true);
        users.forEach(user -> Pairs.admit(record, user));
        store(group, record);
    }

    /** Lets a member that has just joined read the imported messages after a sequence. */
    public void showImported(String group, String peer, long afterSequence) {
        MemberRecord member = Objects.requireNonNull(member(group, peer));
        transaction.put(
                Tables.MEMBERS,
                KeyCodec.names(group, peer),
                member.toBuilder().setImportedAfter(afterSequence).build());
    }

    /** Stops sharing the messages up to a sequence. It never shares more. */
    public void shareOnlyAfter(String group, long afterSequence) {
        GroupRecord.Builder record = existing(group);
        if (record.getSharedHistory() && !record.getChannel() && afterSequence > record.getSharedAfter()) {
            endSharing(record, messages.of(group).lastSequence());
            changed(group, record.setSharedAfter(afterSequence));
        }
    }

    /** Records whom a retraction concerns: the members that joined up to this sequence could read the shared messages. */
    private static void endSharing(GroupRecord.Builder record, long lastSequence) {
        long first = record.hasFormerlyShared() ? record.getFormerlyShared().getFirst() : record.getSharedAfter() + 1;
        record.getFormerlySharedBuilder().setFirst(first).setLast(lastSequence);
    }

    public void setRole(String group, String peer, MemberRecord member, Role role) {
        MemberRecord changed = member.toBuilder()
                .setRole(role)
                .setDemoted(entry.reached(Formats.VERSION_0_4) && role == Role.ROLE_READER && couldSend(member))
                .build();
        transaction.put(Tables.MEMBERS, KeyCodec.names(group, peer), changed);
        reportMember(group, peer);
        GroupRecord.Builder record = existing(group);
        record.setOwnerCount(record.getOwnerCount() + owners(changed) - owners(member));
        changed(group, record);
    }

    /** Replaces a group's settings. History that becomes shared starts after {@code lastSequence}. */
    public void update(String group, ChangeGroup.Update update, long lastSequence) {
        GroupRecord.Builder record = existing(group);
        report(group, "", false);
        if (update.hasTitle() && entry.reached(Formats.VERSION_0_4)) {
            record.setTitle(update.getTitle());
        }
        if (update.hasTopic() && entry.reached(Formats.VERSION_0_8)) {
            record.setTopic(update.getTopic());
        }
        if (update.hasRetentionMs() && entry.reached(Formats.VERSION_0_4)) {
            setRetention(group, record, update.getRetentionMs());
        }
        if (update.hasPrivate()) {
            record.setPrivate(update.getPrivate());
            setPublic(group, !update.getPrivate());
        }
        if (update.hasAnnouncements()) {
            record.setAnnouncements(update.getAnnouncements());
        }
        if (update.hasSharedHistory() && update.getSharedHistory() != record.getSharedHistory()) {
            if (record.getSharedHistory() && entry.reached(Formats.VERSION_0_4)) {
                endSharing(record, lastSequence);
            }
            record.setSharedHistory(update.getSharedHistory())
                    .setSharedAfter(update.getSharedHistory() ? lastSequence : 0);
        }
        changed(group, record);
    }

    private void setRetention(String group, GroupRecord.Builder record, long retentionMs) {
        if (MessageRetention.isShort(retentionMs)) {
            transaction.put(Tables.SHORT_RETENTIONS, KeyCodec.name(group), Empty.getDefaultInstance());
        } else if (MessageRetention.isShort(record.getRetentionMs())) {
            transaction.delete(Tables.SHORT_RETENTIONS, KeyCodec.name(group));
        }
        record.setRetentionMs(Math.max(0, retentionMs));
    }

    /** Returns the role of a peer that joins. */
    public Role roleOfJoiner(String group) {
        return existing(group).getAnnouncements() ? Role.ROLE_READER : Role.ROLE_MEMBER;
    }

    /** Drops the cached member list before many joins, each of which would copy it. */
    public void beforeManyJoins(String group) {
        cache.drop(group);
    }

    /** Returns true if this member is the group's only owner. A managed group always has its issuer, and a deleted channel needs none. */
    public boolean isLastOwner(String group, MemberRecord member) {
        return owners(member) == 1
                && existing(group).getOwnerCount() == 1
                && !isManaged(group)
                && !existing(group).getDissolving();
    }

    private static boolean couldSend(MemberRecord member) {
        return member.getRole() != Role.ROLE_READER || member.getDemoted();
    }

    private static int owners(MemberRecord member) {
        return member.getRole() == Role.ROLE_OWNER ? 1 : 0;
    }

    /** Ends a current membership. */
    public void leave(String group, String peer, MemberRecord member, long untilSequence) {
        transaction.delete(Tables.MEMBERS, KeyCodec.names(group, peer));
        if (isListed(group)) {
            managed.left(group, peer, member);
        } else {
            transaction.delete(Tables.MEMBERSHIPS, KeyCodec.names(peer, group));
            cache.changed(peer, -1);
        }
        cache.changed(group, peer, false);
        reportMember(group, peer);
        Mutes.remove(transaction, peer, group);
        ThreadMarks.left(transaction, taskQueue, clockMs, peer, group);
        if (isChannel(group)) {
            ChannelMentions.passed(transaction, peer, group, untilSequence);
            Contacts.unsubscribe(transaction, peer, group);
        }
        // Record even a membership that covers no messages, because it shows that the peer was a participant.
        transaction.put(
                Tables.TENURES,
                KeyCodec.numbered(group, peer, member.getAfterSequence()),
                TenureRecord.newBuilder()
                        .setUntilSequence(untilSequence)
                        .setLeftAtMs(clockMs)
                        .build());
        if (entry.reached(Formats.VERSION_0_4)) {
            FormerMembers.add(
                    transaction,
                    group,
                    peer,
                    new Interval(member.getAfterSequence() + 1, untilSequence),
                    couldSend(member));
        }
        GroupRecord.Builder record = existing(group);
        countMembers(group, record, -1);
        record.setOwnerCount(record.getOwnerCount() - owners(member));
        changed(group, record);
    }

    /** Deletes a past membership whose messages have all been trimmed. */
    public void forget(String group, String peer, Interval ended) {
        transaction.delete(Tables.TENURES, KeyCodec.numbered(group, peer, ended.first() - 1));
    }

    /** Returns the number of memberships and bans that {@link #delete} would end. */
    public int rowsToDelete(String group) {
        return (isChannel(group)
                        ? Math.min(existing(group).getMemberCount(), DISSOLVED_AT_ONCE)
                        : members(group).size())
                + (entry.reached(Formats.VERSION_0_5) ? existing(group).getBanned() : 0);
    }

    /** Deletes a group. Its name stays reserved, and its former members still receive their pending messages. */
    public void delete(String group, long untilSequence) {
        if (isChannel(group)) {
            report(group, "", false);
            changed(group, existing(group).setDissolving(true));
            dissolve(new DueTask(DueTask.Type.CHANNEL_DELETION, clockMs, group, untilSequence), DISSOLVED_AT_ONCE);
        } else {
            endMemberships(group, untilSequence);
        }
        transaction.put(
                Tables.NAMES,
                KeyCodec.name(group),
                NameRecord.newBuilder().setKind(NameKind.DELETED_GROUP).build());
        forgetReaders(group);
        setPublic(group, false);
        if (isManaged(group)) {
            managed.deleted(existing(group).getManagedBy(), group);
            feed.settingsChanged(existing(group).getManagedBy(), group);
        }
        if (entry.reached(Formats.VERSION_0_5)) {
            forgetTitle(group);
            forgetBans(group);
            leaveShortPassIfFinished(group, untilSequence);
        }
    }

    private void endMemberships(String group, long untilSequence) {
        List<String> peers = members(group);
        cache.drop(group);
        for (String peer : peers) {
            MemberRecord member = member(group, peer);
            if (member != null) {
                leave(group, peer, member, untilSequence);
            }
        }
    }

    /** Ends the next memberships of a deleted channel, and schedules the rest. Returns their number. */
    public int dissolve(DueTask due, int membersMax) {
        String channel = due.name();
        // The name can be freed and used again before a task runs.
        if (!existing(channel).getDissolving()) {
            return 0;
        }
        byte[] prefix = KeyCodec.prefix(channel);
        String peer = due.peer();
        var members = transaction.page(
                Tables.MEMBERS, KeyCodec.after(KeyCodec.names(channel, peer)), KeyCodec.endOf(prefix), membersMax);
        for (var member : members) {
            peer = KeyCodec.nameAt(member.key(), prefix.length);
            leave(channel, peer, member.value(), due.number());
        }
        if (members.size() == membersMax) {
            taskQueue.put(due.after(peer, 0));
        }
        return members.size();
    }

    /** Hides the stored messages of a deleted group, and ends their retention. Returns false if that was done before. */
    public boolean deleteHistory(String group, long lastSequence) {
        GroupRecord.Builder record = existing(group);
        if (record.getHistoryDeleted()) {
            return false;
        }
        setRetention(group, record, 1);
        store(group, record.setHistoryDeleted(true));
        feed.messagesChanged(group);
        leaveShortPassIfFinished(group, lastSequence);
        return true;
    }

    private void forgetBans(String group) {
        GroupRecord.Builder record = existing(group);
        if (record.getBanned() > 0) {
            deleteRows(Tables.BANS, group, record.getBanned());
            store(group, record.clearBanned());
        }
    }

    /** Removes a deleted group from SHORT_RETENTIONS once nothing is left to trim. The frequent pass would otherwise visit it forever. */
    public void leaveShortPassIfFinished(String group, long lastSequence) {
        byte[] key = KeyCodec.name(group);
        if (transaction.get(Tables.SHORT_RETENTIONS, key) == null) {
            return;
        }
        FloorRecord floor = transaction.get(Tables.FLOORS, key);
        if (lastSequence < (floor == null ? 1 : floor.getForgottenBelow())) {
            transaction.delete(Tables.SHORT_RETENTIONS, key);
        }
    }

    /** Deletes the title and the topic of a deleted group. No erasure would find them, because their authors are not recorded. */
    public void forgetTitle(String group) {
        store(group, existing(group).clearTitle().clearTopic());
    }

    /** Returns how many times the name has been freed. An invitation from an earlier generation is invalid. */
    public static int generation(Rows rows, String group) {
        GroupRecord record = rows.get(Tables.GROUPS, KeyCodec.name(group));
        return record == null ? 0 : record.getGeneration();
    }

    /**
     * Deletes the bans, past memberships and import marks of a deleted group, and then makes its name unused.
     *
     * @return false if more than {@code rowsMax} rows or a channel's members remained, so that the name is still taken
     */
    public boolean free(String group, int rowsMax) {
        if (existing(group).getDissolving() && existing(group).getMemberCount() > 0) {
            return false;
        }
        int budget = deleteRows(Tables.TENURES, group, deleteRows(Tables.BANS, group, rowsMax));
        budget = deleteRows(Tables.IMPORT_MARKS, group, budget);
        if (budget == 0) {
            return false;
        }
        setRetention(group, existing(group), 0);
        store(group, GroupRecord.newBuilder().setGeneration(generation(transaction, group) + 1));
        transaction.delete(Tables.NAMES, KeyCodec.name(group));
        return true;
    }

    /** Deletes up to {@code budget} rows of the group, and returns the unused budget. */
    private <V extends MessageLite> int deleteRows(Table<V> table, String group, int budget) {
        int[] left = {budget};
        byte[] prefix = KeyCodec.prefix(group);
        if (budget > 0) {
            transaction.scan(table, prefix, KeyCodec.endOf(prefix), row -> {
                transaction.delete(table, row.key());
                return --left[0] > 0;
            });
        }
        return left[0];
    }

    /** Records that a reader left, so that it cannot regain the right to send by rejoining. */
    public void rememberReader(String group, String peer) {
        GroupRecord.Builder record = existing(group);
        if (record.getFormerReaders() < FORMER_READERS_MAX) {
            transaction.put(Tables.FORMER_READERS, KeyCodec.names(group, peer), Empty.getDefaultInstance());
            store(group, record.setFormerReaders(record.getFormerReaders() + 1));
        }
    }

    /** Returns true if the peer left as a reader, and deletes that record. Called on rejoining, when the role replaces the record. */
    public boolean removeFormerReader(String group, String peer) {
        GroupRecord.Builder record = existing(group);
        byte[] key = KeyCodec.names(group, peer);
        if (record.getFormerReaders() == 0 || transaction.get(Tables.FORMER_READERS, key) == null) {
            return false;
        }
        transaction.delete(Tables.FORMER_READERS, key);
        store(group, record.setFormerReaders(record.getFormerReaders() - 1));
        return true;
    }

    private void forgetReaders(String group) {
        GroupRecord.Builder record = existing(group);
        if (record.getFormerReaders() > 0) {
            byte[] prefix = KeyCodec.prefix(group);
            transaction.scan(Tables.FORMER_READERS, prefix, KeyCodec.endOf(prefix), row -> {
                transaction.delete(Tables.FORMER_READERS, row.key());
                return true;
            });
            store(group, record.clearFormerReaders());
        }
    }

    /** Adjusts the group's count of pending invitations by 1 or -1. */
    public void countInvited(String group, String peer, int by) {
        report(group, peer, true);
        GroupRecord.Builder record = existing(group);
        int invited = invited(record) + by;
        store(group, record.setInvited(entry.reached(Formats.VERSION_0_4) ? Math.max(0, invited) : invited));
    }

    /** Returns the number of pending invitations. Entries of log format 14 can leave a negative count. */
    public int invited(GroupRecordOrBuilder group) {
        return entry.reached(Formats.VERSION_0_4) ? Math.max(0, group.getInvited()) : group.getInvited();
    }

    public boolean isBanned(String group, String peer) {
        return transaction.get(Tables.BANS, KeyCodec.names(group, peer)) != null;
    }

    /** Bans a peer, which must not be banned already. */
    public void ban(String group, String peer, String by) {
        report(group, peer, true);
        transaction.put(
                Tables.BANS,
                KeyCodec.names(group, peer),
                BanRecord.newBuilder().setBy(by).setAtMs(clockMs).build());
        GroupRecord.Builder record = existing(group);
        feed.bansChanged(record.getManagedBy(), group);
        store(group, record.setBanned(record.getBanned() + 1));
    }

    /** Lifts a ban, which must exist. */
    public void unban(String group, String peer) {
        report(group, peer, true);
        transaction.delete(Tables.BANS, KeyCodec.names(group, peer));
        GroupRecord.Builder record = existing(group);
        feed.bansChanged(record.getManagedBy(), group);
        store(group, record.setBanned(record.getBanned() - 1));
    }

    /** Returns the current membership, or null. */
    public @Nullable MemberRecord member(String group, String peer) {
        return transaction.get(Tables.MEMBERS, KeyCodec.names(group, peer));
    }

    /** See {@link GroupVisibility#rights}. */
    public @Nullable MemberRecord rights(String group, String peer) {
        return GroupVisibility.rights(transaction, group, peer);
    }

    /** Returns true if the group has reached the member limit. A limit of 0 means unlimited. */
    public boolean hasReachedMemberLimit(String group, int limit) {
        GroupRecord record = find(group);
        return limit != 0
                && record != null
                && Long.compare(record.getMemberCount(), Integer.toUnsignedLong(limit)) >= 0;
    }

    /** Returns true if the peer has reached the membership limit. A limit of 0 means unlimited. */
    public boolean hasReachedMembershipLimit(String peer, int limit) {
        return limit != 0 && Integer.compareUnsigned(memberships(peer), limit) >= 0;
    }

    /** Returns the peer's number of memberships. The count is cached so that repeated requests do not rescan the rows. */
    private int memberships(String peer) {
        Integer known = cache.memberships(peer);
        if (known != null) {
            return known;
        }
        int[] found = new int[1];
        byte[] prefix = KeyCodec.prefix(peer);
        transaction.scan(Tables.MEMBERSHIPS, prefix, KeyCodec.endOf(prefix), row -> ++found[0] > 0);
        cache.counted(peer, found[0]);
        return found[0];
    }

    /** Returns the names of all members in order. */
    public List<String> members(String group) {
        List<String> known = cache.get(group);
        if (known == null) {
            List<String> found = new ArrayList<>();
            byte[] prefix = KeyCodec.prefix(group);
            transaction.scan(
                    Tables.MEMBERS,
                    prefix,
                    KeyCodec.endOf(prefix),
                    row -> found.add(KeyCodec.nameAt(row.key(), prefix.length)));
            known = List.copyOf(found);
            cache.put(group, known);
        }
        return known;
    }

    List<Effect> effects() {
        return effects;
    }

    private void reportMember(String group, String peer) {
        report(group, peer, existing(group).getAnnouncements());
    }

    private void report(String group, String peer, boolean adminsOnly) {
        if (entry.reached(Formats.VERSION_0_4)) {
            effects.add(new Effect.GroupChanged(group, peer, adminsOnly));
        }
    }

    private void changed(String group, GroupRecord.Builder record) {
        changes++;
        feed.settingsChanged(record.getManagedBy(), group);
        store(group, record);
    }

    private GroupRecord.Builder existing(String group) {
        GroupRecord record = find(group);
        if (record == null) {
            throw new IllegalStateException("no group " + group);
        }
        return record.toBuilder();
    }

    private void store(String group, GroupRecord.Builder record) {
        transaction.put(Tables.GROUPS, KeyCodec.name(group), record.build());
    }
}
