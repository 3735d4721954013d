package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.AppliedRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.ImportMarkRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.NameRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.ImportMarkRows;
import io.peerlink.statemachine.state.Isolation;
import io.peerlink.statemachine.state.LargestGroups;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads the settings of groups. Each call uses its own snapshot. Thread-safe. */
final class SnapshotGroupView implements GroupView {

    private final RocksStore store;

    SnapshotGroupView(RocksStore store) {
        this.store = store;
    }

    @Override
    public Optional<Group> group(String viewer, String name) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Optional.ofNullable(rows.get(Tables.GROUPS, KeyCodec.name(name)))
                    .filter(_ -> isGroup(rows, name))
                    .map(record -> view(rows, viewer, name, record));
        }
    }

    @Override
    public GroupPage publicGroups(String viewer, Set<String> isolated, String afterGroup, int groupsMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            PublicPage page = new PublicPage(rows, viewer, new Isolation(rows, isolated), groupsMax);
            rows.scan(
                    publicCandidates(rows),
                    KeyCodec.after(KeyCodec.name(afterGroup)),
                    KeyCodec.endOfNames(),
                    row -> page.visit(row.key(), KeyCodec.nameAt(row.key(), 0)));
            return new GroupPage(page.groups, KeyCodec.nameAt(page.scan.cursor(), 0));
        }
    }

    @Override
    public Optional<LargestPage> largestPublicGroups(
            String viewer, Set<String> isolated, ByteString after, int groupsMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            if (!hasMigrated(rows, Formats.VERSION_0_9, DueTask.Type.SIZE_INDEXING)
                    || DueTask.exists(rows, DueTask.Type.TEXT_MIGRATION)) {
                return Optional.empty();
            }
            PublicPage page = new PublicPage(rows, viewer, new Isolation(rows, isolated), groupsMax);
            byte[] from = KeyCodec.after(after.toByteArray());
            if (Arrays.compareUnsigned(from, KeyCodec.endOfNames()) < 0) {
                rows.scan(
                        Tables.LARGEST_GROUPS,
                        from,
                        KeyCodec.endOfNames(),
                        row -> page.visit(row.key(), LargestGroups.groupOf(row.key())));
            }
            return Optional.of(new LargestPage(page.groups, ByteString.copyFrom(page.scan.cursor())));
        }
    }

    /** Collects the public groups that a viewer has joined, or can join without an invitation. */
    private static final class PublicPage {
        private final Rows rows;
        private final String viewer;
        private final Isolation isolation;
        private final int groupsMax;
        private final List<Group> groups = new ArrayList<>();
        private final FilteredScan scan = new FilteredScan();

        private PublicPage(Rows rows, String viewer, Isolation isolation, int groupsMax) {
            this.rows = rows;
            this.viewer = viewer;
            this.isolation = isolation;
            this.groupsMax = groupsMax;
        }

        private boolean visit(byte[] key, String name) {
            GroupRecord record = Groups.findOrEmpty(rows, name);
            boolean listed = !record.getPrivate()
                    && isGroup(rows, name)
                    && !isolation.hidesGroup(name, viewer)
                    && (!GroupVisibility.isOutsider(rows, record, viewer)
                            || GroupVisibility.rights(rows, name, viewer) != null);
            return scan.visit(key, listed, groups.size() == groupsMax)
                    && (!listed || groups.add(view(rows, viewer, name, record)));
        }
    }

    @Override
    public Restrictions restrictions(String group, String afterPeer, int membersMax) {
        byte[] prefix = KeyCodec.prefix(group);
        byte[] end = KeyCodec.endOf(prefix);
        try (ReadSnapshot rows = store.snapshot()) {
            GroupRecord record = Groups.findOrEmpty(rows, group);
            SortedMap<String, Long> visibleAfter = new TreeMap<>();
            if (!record.getSharedHistory() || record.getSharedAfter() > 0) {
                rows.page(Tables.MEMBERS, KeyCodec.after(KeyCodec.names(group, afterPeer)), end, membersMax)
                        .forEach(row -> visibleAfter.put(
                                KeyCodec.nameAt(row.key(), prefix.length),
                                GroupVisibility.visibleAfter(rows, group, row.value())));
            }
            List<String> readers = new ArrayList<>();
            if (afterPeer.isEmpty()) {
                rows.scan(
                        Tables.FORMER_READERS,
                        prefix,
                        end,
                        row -> readers.add(KeyCodec.nameAt(row.key(), prefix.length)));
            }
            return new Restrictions(record.getSharedAfter(), visibleAfter, readers);
        }
    }

    /** Returns the index of public groups once the migration to log format 16 has completed it, and all groups until then. */
    private static Table<?> publicCandidates(Rows rows) {
        return hasMigrated(rows, Formats.VERSION_0_5, DueTask.Type.TEXT_MIGRATION)
                ? Tables.PUBLIC_GROUPS
                : Tables.GROUPS;
    }

    private static boolean hasMigrated(Rows rows, int format, DueTask.Type migration) {
        AppliedRecord applied = rows.get(Tables.APPLIED, Tables.appliedKey());
        return applied != null && applied.getClusterFormat() >= format && !DueTask.exists(rows, migration);
    }

    @Override
    public List<Group> managedGroups(
            String viewer, String issuer, String afterIssuer, String afterGroup, int groupsMax) {
        byte[] from = KeyCodec.after(KeyCodec.names(issuer.isEmpty() ? afterIssuer : issuer, afterGroup));
        byte[] end = issuer.isEmpty() ? KeyCodec.endOfNames() : KeyCodec.endOf(KeyCodec.prefix(issuer));
        try (ReadSnapshot rows = store.snapshot()) {
            return rows.page(Tables.MANAGED_GROUPS, from, end, groupsMax).stream()
                    .map(row -> KeyCodec.nameAt(row.key(), KeyCodec.offsetAfterName(row.key(), 0)))
                    .map(name -> view(rows, viewer, name, Groups.findOrEmpty(rows, name)))
                    .toList();
        }
    }

    @Override
    public boolean manages(String group, String peer) {
        try (ReadSnapshot rows = store.snapshot()) {
            return GroupVisibility.manages(rows, group, peer);
        }
    }

    @Override
    public boolean hidesMembers(String group, String viewer) {
        try (ReadSnapshot rows = store.snapshot()) {
            return GroupVisibility.hidesMembers(rows, group, viewer);
        }
    }

    @Override
    public List<String> formerGroupsOf(String peer, String afterGroup, int groupsMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            return FormerMembers.groupsOf(rows, peer, afterGroup, groupsMax);
        }
    }

    @Override
    public List<String> bans(String group, String afterPeer, int peersMax) {
        byte[] prefix = KeyCodec.prefix(group);
        byte[] from = KeyCodec.after(KeyCodec.names(group, afterPeer));
        try (ReadSnapshot rows = store.snapshot()) {
            return rows.page(Tables.BANS, from, KeyCodec.endOf(prefix), peersMax).stream()
                    .map(row -> KeyCodec.nameAt(row.key(), prefix.length))
                    .toList();
        }
    }

    @Override
    public ImportMark importMark(String issuer, String name, String member, long message) {
        try (ReadSnapshot rows = store.snapshot()) {
            if (!ImportMarkRows.isValidKey(rows, issuer, name, member, message)) {
                return new ImportMark(List.of(), List.of(), false);
            }
            ImportMarkRecord mark = ImportMarkRows.findOrEmpty(rows, name, member, message);
            return new ImportMark(
                    mark.getFilesList(),
                    mark.getFieldsList(),
                    !member.isEmpty() && FormerMembers.hasLeft(rows, name, member));
        }
    }

    @Override
    public Audience audience(
            String group, boolean adminsOnly, Collection<String> candidates, Predicate<String> filter) {
        List<String> peers = new ArrayList<>();
        int[] members = {0};
        byte[] prefix = KeyCodec.prefix(group);
        try (ReadSnapshot rows = store.snapshot()) {
            GroupRecord record = Groups.findOrEmpty(rows, group);
            if (record.getChannel() && record.getMemberCount() > candidates.size()) {
                List<String> wanted = candidates.stream().filter(filter).toList();
                for (String peer : wanted) {
                    MemberRecord member = rows.get(Tables.MEMBERS, KeyCodec.names(group, peer));
                    if (member != null && (!adminsOnly || GroupVisibility.isAdmin(member))) {
                        peers.add(peer);
                    }
                }
                return new Audience(peers, wanted.size(), true);
            }
            rows.scan(Tables.MEMBERS, prefix, KeyCodec.endOf(prefix), row -> {
                String peer = KeyCodec.nameAt(row.key(), prefix.length);
                if ((!adminsOnly || GroupVisibility.isAdmin(row.value())) && filter.test(peer)) {
                    peers.add(peer);
                }
                members[0]++;
                return true;
            });
            return new Audience(peers, members[0], record.getChannel());
        }
    }

    private static boolean isGroup(Rows rows, String name) {
        NameRecord record = rows.get(Tables.NAMES, KeyCodec.name(name));
        return record != null && record.getKind() == NameKind.GROUP;
    }

    private static Group view(Rows rows, String viewer, String name, GroupRecord record) {
        Optional<MemberRecord> member = Optional.ofNullable(GroupVisibility.rights(rows, name, viewer));
        return new Group(
                name,
                record.getPrivate(),
                record.getSharedHistory(),
                record.getAnnouncements(),
                record.getMemberCount(),
                member.map(own -> new StateView.MemberView(viewer, own.getSinceMs(), AccessReader.role(own.getRole()))),
                member.map(own -> GroupVisibility.visibleAfter(rows, name, own)).orElse(0L),
                record.getTitle(),
                record.getTopic(),
                record.getRetentionMs(),
                record.getManagedBy(),
                record.getChannel(),
                record.getPair(),
                record.getPair() && GroupVisibility.manages(rows, name, viewer)
                        ? List.copyOf(record.getPairUsersList())
                        : List.of());
    }
}
