package io.peerlink.statemachine.view;

import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.NameRecord;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the settings of groups. Each call uses its own snapshot. Thread-safe. */
final class SnapshotGroupView implements GroupView {
    private static final int SCANNED_MAX = 5_000;

    private final RocksStore store;

    SnapshotGroupView(RocksStore store) {
        this.store = store;
    }

    @Override
    public Optional<Group> group(String viewer, String name) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Optional.ofNullable(rows.get(Tables.GROUPS, KeyCodec.name(name)))
                    .filter(any -> isGroup(rows, name))
                    .map(record -> view(rows, viewer, name, record));
        }
    }

    @Override
    public GroupPage publicGroups(String viewer, String afterGroup, int groupsMax) {
        List<Group> groups = new ArrayList<>();
        String[] last = {""};
        int[] scanned = {0};
        boolean[] more = {false};
        try (ReadSnapshot rows = store.snapshot()) {
            rows.scan(Tables.GROUPS, KeyCodec.after(KeyCodec.name(afterGroup)), KeyCodec.endOfNames(), row -> {
                // A page ends only at a public group while it can, because the cursor reveals a name.
                boolean isListed = !row.value().getPrivate() && isGroup(rows, KeyCodec.nameAt(row.key(), 0));
                more[0] = (isListed && groups.size() == groupsMax) || scanned[0]++ == SCANNED_MAX;
                if (!more[0] && (isListed || groups.size() < groupsMax)) {
                    last[0] = KeyCodec.nameAt(row.key(), 0);
                    if (isListed) {
                        groups.add(view(rows, viewer, last[0], row.value()));
                    }
                }
                return !more[0];
            });
        }
        return new GroupPage(groups, more[0] ? last[0] : "");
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
    public Audience audience(String group, boolean adminsOnly, Predicate<String> filter) {
        List<String> peers = new ArrayList<>();
        int[] members = {0};
        byte[] prefix = KeyCodec.prefix(group);
        try (ReadSnapshot rows = store.snapshot()) {
            rows.scan(Tables.MEMBERS, prefix, KeyCodec.endOf(prefix), row -> {
                String peer = KeyCodec.nameAt(row.key(), prefix.length);
                if ((!adminsOnly || GroupVisibility.isAdmin(row.value())) && filter.test(peer)) {
                    peers.add(peer);
                }
                members[0]++;
                return true;
            });
        }
        return new Audience(peers, members[0]);
    }

    private static boolean isGroup(Rows rows, String name) {
        NameRecord record = rows.get(Tables.NAMES, KeyCodec.name(name));
        return record != null && record.getKind() == NameKind.GROUP;
    }

    private static Group view(Rows rows, String viewer, String name, GroupRecord record) {
        Optional<MemberRecord> member = Optional.ofNullable(rows.get(Tables.MEMBERS, KeyCodec.names(name, viewer)));
        return new Group(
                name,
                record.getPrivate(),
                record.getSharedHistory(),
                record.getAnnouncements(),
                record.getMemberCount(),
                member.map(own -> new StateView.MemberView(viewer, own.getSinceMs(), AccessReader.role(own.getRole()))),
                member.map(own -> GroupVisibility.visibleAfter(rows, name, own)).orElse(0L),
                record.getTitle(),
                record.getRetentionMs());
    }
}
