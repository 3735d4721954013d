package io.peerlink.cli.transfer.apply;

import io.peerlink.cli.transfer.apply.FieldMerge.Field;
import io.peerlink.cli.transfer.apply.GroupState.Access;
import io.peerlink.cli.transfer.file.InvalidLine;
import io.peerlink.cli.transfer.file.Line;
import io.peerlink.cli.transfer.file.Numbered;
import io.peerlink.cli.transfer.file.Room;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.GroupRole;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.ImportMarks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The changes of settings, members and bans that a file makes in one group. */
final class GroupPlan {
    /** The routers store the hashes of these two texts. */
    static final String MEMBER = "member";

    static final String BANNED = "banned";

    private static final int NAMES_PER_CALL = 1_000;

    private final Destination to;
    private final UserImport users;
    private final Room room;
    private final GroupState state;
    private final Conflicts conflicts;
    private final String name;
    private final FieldMerge settings;
    private final Optional<GroupSettings> update;
    private final Optional<Boolean> isPrivate;
    private final Optional<String> topic;
    private final List<Numbered<Line.Member>> joining = new ArrayList<>();
    /** The changes and reports for the other lines about members. */
    private final List<Runnable> steps = new ArrayList<>();

    private GroupPlan(Destination to, UserImport users, Room room, GroupState state, Conflicts conflicts) {
        this.to = to;
        this.users = users;
        this.room = room;
        this.state = state;
        this.conflicts = conflicts;
        this.name = room.name();
        this.settings = new FieldMerge(state.mark());
        this.update = planSettings();
        this.isPrivate = settings.toApply(
                Field.PRIVATE,
                room.settings().value().isPrivate(),
                Optional.of(state.info().isPrivate()));
        this.topic = settings.toApply(
                Field.TOPIC,
                room.settings().value().topic(),
                Optional.of(state.info().topic()));
    }

    /** Reads what earlier imports have recorded about the members, and reports the conflicts. It changes nothing. */
    static GroupPlan read(Destination to, UserImport users, Room room, GroupState state, Conflicts conflicts) {
        GroupPlan plan = new GroupPlan(to, users, room, state, conflicts);
        plan.checkSettings();
        plan.planMembers();
        return plan;
    }

    private void checkSettings() {
        if (!state.mayReplace()) {
            settings.changing().ifPresent(fields -> refuseInUse(room.settings().line(), "change its " + fields));
        }
        Line.Group line = room.settings().value();
        GroupInfo info = state.info();
        if (line.channel().orElse(info.channel()) != info.channel()
                || line.pair().orElse(info.pair()) != info.pair()) {
            conflicts.add(
                    room.settings().line(),
                    "the group " + name + " exists, and cannot change between a group, a channel and a room for two",
                    "give the group another name");
        }
    }

    private Optional<GroupSettings> planSettings() {
        Line.Group line = room.settings().value();
        GroupInfo info = state.info();
        var title = settings.toApply(Field.TITLE, line.title(), Optional.of(info.title()));
        var retention = settings.toApply(Field.RETENTION, line.retention(), state.retention());
        // Only a shared history takes messages, so restrict() ends the sharing afterwards.
        var shared = settings.toApply(
                Field.HISTORY,
                line.sharedHistory().filter(wanted -> wanted || room.messages() == 0),
                Optional.of(info.sharedHistory()));
        var announcements =
                settings.toApply(Field.ANNOUNCEMENTS, line.announcements(), Optional.of(info.announcements()));
        GroupSettings changed = GroupSettings.none();
        changed = title.map(changed::withTitle).orElse(changed);
        changed = retention.map(changed::withRetention).orElse(changed);
        changed = shared.map(changed::withSharedHistory).orElse(changed);
        changed = announcements.map(changed::withAnnouncements).orElse(changed);
        boolean hasValues = Stream.of(title, retention, shared, announcements).anyMatch(Optional::isPresent);
        return hasValues && state.access() == Access.CHANGE ? Optional.of(changed) : Optional.empty();
    }

    private void planMembers() {
        List<Numbered<Line.Member>> lines = List.copyOf(room.members());
        boolean isNew = state.access() == Access.NEW;
        List<ImportMarks.Stored> marks = isNew
                ? Collections.nCopies(lines.size(), AppliedLines.UNMARKED)
                : to.marks()
                        .get(lines.stream()
                                .map(line -> key(name, line.value().user()))
                                .toList());
        for (int i = 0; i < lines.size(); i++) {
            Numbered<Line.Member> line = lines.get(i);
            String user = line.value().user();
            // A new group has no members to compare with, which spares a lookup for each line.
            Optional<String> peer = isNew ? Optional.empty() : users.peerName(user);
            if (users.isBackEnd(user)) {
                steps.add(() -> to.warnings()
                        .add(line.line(), "the back end manages " + name + ", so it is neither added nor banned"));
            } else if (!users.isErased(user)) {
                planMember(line, peer, marks.get(i));
            }
        }
    }

    private void planMember(Numbered<Line.Member> numbered, Optional<String> peer, ImportMarks.Stored mark) {
        long line = numbered.line();
        Line.Member member = numbered.value();
        String user = InvalidLine.quote(member.user());
        Optional<GroupRole> role = peer.map(state.roles()::get);
        boolean banned = peer.filter(state.bans()::contains).isPresent();
        FieldMerge merge = new FieldMerge(mark);
        boolean applies = merge.toApply(
                        Field.MEMBERSHIP,
                        Optional.of(member.banned() ? BANNED : MEMBER),
                        banned ? Optional.of(BANNED) : role.map(_ -> MEMBER))
                .isPresent();
        if (applies && !member.banned() && role.isEmpty()) {
            planJoin(numbered, banned, mark);
            return;
        }

        if (applies && member.banned() && !banned) {
            if (state.access() == Access.NONE) {
                refuseInUse(line, "ban " + user);
            }
            steps.add(() -> to.tasks().call(() -> to.client().manage(name).ban(peerName(member))));
        }
        role.flatMap(current -> merge.toApply(Field.ROLE, member.role(), role).filter(wanted -> wanted != current))
                .ifPresent(wanted -> {
                    if (!state.mayReplace()) {
                        refuseInUse(line, "change the role of " + user);
                    }
                    steps.add(() ->
                            to.tasks().call(() -> to.client().manage(name).setRole(peerName(member), wanted)));
                });
        steps.add(() -> {
            to.marks().add(merge.mark(key(name, member.user())));
            to.warnings().addKept(line, user + " in " + name, merge);
        });
    }

    private void planJoin(Numbered<Line.Member> line, boolean banned, ImportMarks.Stored mark) {
        String user = InvalidLine.quote(line.value().user());
        if (state.access() == Access.NONE) {
            refuseInUse(line.line(), "add " + user);
        } else if (banned) {
            conflicts.add(
                    line.line(),
                    user + " is banned from " + name + ", and an import lifts no ban",
                    "lift the ban, or remove the line");
        } else if (mark.formerMember() && !mark.marked()) {
            conflicts.add(
                    line.line(),
                    user + " has left " + name + " or was removed, and an import does not add a member again",
                    "add the member through the API, or remove the line");
        } else {
            joining.add(line);
        }
    }

    private void refuseInUse(long line, String change) {
        conflicts.add(
                line,
                "the group " + name + " is in use, and the import cannot " + change + ", because "
                        + (state.access() == Access.NONE
                                ? "the file has none of its messages"
                                : "that could undo a later change"),
                "give the group another name, or make the change through the API");
    }

    private String peerName(Line.Member member) {
        return users.peerName(member.user()).orElse(member.user());
    }

    private static ImportMarks.Key key(String group, String user) {
        return new ImportMarks.Key(group, user, 0);
    }

    /** Returns the mark of a member that an import has added. */
    static ImportMarks.Mark markOfJoin(Line.Member member) {
        FieldMerge merge = new FieldMerge(AppliedLines.UNMARKED);
        merge.toApply(Field.MEMBERSHIP, Optional.of(MEMBER), Optional.empty());
        merge.toApply(Field.ROLE, member.role(), Optional.empty());
        return merge.mark(key(member.group(), member.user()));
    }

    /** Applies the settings on which the import of messages depends. */
    void applySettings() {
        update.ifPresent(this::update);
        // An earlier stage has ended the sharing.
        if (endsSharing() && !state.info().sharedHistory() && room.messages() > state.last()) {
            update(GroupSettings.none().withSharedHistory(true));
        }
    }

    /** Present members would lose the history that the group has shared with them, so a group with members keeps its setting. */
    private boolean endsSharing() {
        return !room.settings().value().sharedHistory().orElse(true)
                && room.messages() > 0
                && state.info().members() == 0;
    }

    /** It precedes the members, and the group's opening. */
    private void restrict() {
        if (endsSharing()) {
            update(GroupSettings.none().withSharedHistory(false));
        }
        long sharedAfter = state.info().members() == 0 ? room.sharedAfter() : 0;
        if (sharedAfter > 0) {
            to.tasks().call(() -> to.backEnd().move().restrict(name, sharedAfter, List.of()));
        }
        Optional<List<String>> readers =
                Optional.of(room.settings().value().formerReaders()).filter(listed -> !listed.isEmpty());
        settings.toApply(Field.FORMER_READERS, readers, readers).orElse(List.of()).stream()
                .gather(Gatherers.windowFixed(NAMES_PER_CALL))
                .forEach(part -> to.tasks().call(() -> to.backEnd().move().restrict(name, 0, part)));
    }

    /** Applies the rest, and returns the members to add. A group becomes public only after its messages and bans are stored. */
    List<Numbered<Line.Member>> finish() {
        if (state.access() == Access.NONE) {
            return List.of();
        }
        givePlaces();
        restrict();
        steps.forEach(Runnable::run);
        isPrivate
                .filter(wanted -> wanted != state.info().isPrivate())
                .ifPresent(wanted -> update(GroupSettings.none().withPrivate(wanted)));
        topic.filter(wanted -> !wanted.equals(state.info().topic()))
                .ifPresent(wanted -> update(GroupSettings.none().withTopic(wanted)));
        to.marks().add(settings.mark(AppliedLines.of(name)));
        to.warnings().addKept(room.settings().line(), "the group " + name, settings);
        if (room.messages() == 0 && state.last() > 0 && !joining.isEmpty()) {
            to.warnings()
                    .add(
                            joining.get(0).line(),
                            "the file has none of the messages of " + name + ", which its new members can read");
        }
        return List.copyOf(joining);
    }

    private void givePlaces() {
        List<String> holders = room.settings().value().pairUsers().stream()
                .filter(user -> !users.isBackEnd(user))
                .toList();
        if (!holders.isEmpty()) {
            to.tasks().call(() -> to.backEnd().putPairUsers(name, holders));
        }
    }

    private void update(GroupSettings changed) {
        to.tasks().call(() -> to.client().groupSettings().update(name, changed));
    }
}
