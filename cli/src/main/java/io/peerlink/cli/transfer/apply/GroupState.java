package io.peerlink.cli.transfer.apply;

import io.peerlink.cli.transfer.file.Room;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.GroupMember;
import io.peerlink.client.GroupRole;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.ImportMarks;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A group on the routers, before an import changes it.
 *
 * @param last the sequence of its last message
 * @param roles its members by their peer names
 */
record GroupState(
        GroupInfo info,
        Optional<Duration> retention,
        long last,
        Map<String, GroupRole> roles,
        Set<String> bans,
        ImportMarks.Stored mark,
        Access access) {
    /** What the file may change in a group, provided that all their common messages are equal. */
    enum Access {
        /** This run has created the group with the file's settings. */
        NEW,
        /** The group has no members, or the routers know what an import has set in it. */
        CHANGE,
        /** The group has members, and no record shows whether its settings and roles are newer than the file's. */
        ADD,
        /** The group is in use, and the file has no message that would show that it describes this group. */
        NONE
    }

    static GroupState created(GroupInfo info, Room room) {
        return new GroupState(
                info, room.settings().value().retention(), 0, Map.of(), Set.of(), AppliedLines.UNMARKED, Access.NEW);
    }

    static GroupState read(Destination to, GroupInfo info, Room room) {
        ImportTasks tasks = to.tasks();
        String name = info.name();
        ImportMarks.Stored mark = to.marks().get(AppliedLines.of(name));
        long last = tasks.call(() -> to.backEnd().feed().entry(name)).last();
        boolean hasMemberLines = !room.members().isEmpty();
        Map<String, GroupRole> roles = hasMemberLines && info.members() > 0
                ? tasks.call(() -> to.client().members(name)).stream()
                        .collect(Collectors.toMap(GroupMember::peer, GroupMember::role))
                : Map.of();
        Set<String> bans =
                hasMemberLines ? Set.copyOf(tasks.call(() -> to.backEnd().bans(name))) : Set.of();
        Optional<Duration> retention = room.settings()
                .value()
                .retention()
                .flatMap(_ -> tasks.call(() -> to.client().groupSettings().retention(name)));
        Access access = mark.marked() || info.members() == 0 ? Access.CHANGE : Access.ADD;
        if (room.messages() == 0 && last > 0 && !mark.sameFile() && !isBetweenStages(to, info, last)) {
            access = Access.NONE;
        }
        return new GroupState(info, retention, last, roles, bans, mark, access);
    }

    /** The last file of a staged import may have only the members. */
    private static boolean isBetweenStages(Destination to, GroupInfo info, long last) {
        return info.members() == 0
                && to.tasks()
                        .callUnless(
                                ErrorCode.UNKNOWN_MESSAGE,
                                () -> to.client().chat().timeline(info.name()).message(last))
                        .filter(HistoryMessage::isImported)
                        .isPresent();
    }

    /** Returns true if the file may replace settings and roles. */
    boolean mayReplace() {
        return access == Access.NEW || access == Access.CHANGE;
    }
}
