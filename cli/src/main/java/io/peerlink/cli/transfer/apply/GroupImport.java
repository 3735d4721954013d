package io.peerlink.cli.transfer.apply;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.transfer.file.FileMessage;
import io.peerlink.cli.transfer.file.Line;
import io.peerlink.cli.transfer.file.Room;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.GroupRole;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.ImportMarks;
import io.peerlink.client.ImportedMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.PutGroupResult;
import java.util.List;
import java.util.Optional;

/**
 * Takes the messages of one group batch by batch. It compares those that the routers already have, and then either stops or stores the rest. One
 * thread at a time.
 */
final class GroupImport {
    enum Mode {
        /** Reports the conflicts, and changes nothing. */
        CHECK,
        /** Checks again, because the group may have changed since, and applies the lines. */
        APPLY
    }

    private final Destination to;
    private final ImportTasks tasks;
    private final UserImport users;
    private final MemberImport members;
    private final Room room;
    private final Mode mode;
    private final String name;
    private final Conflicts conflicts;
    private final Overlap overlap;

    private boolean opened;
    /** A batch has failed, so the later ones must not be applied. */
    private boolean failed;
    /** Empty if there is nothing to do for the group. */
    private Optional<Opened> group = Optional.empty();
    /** The group's last number on the routers. */
    private long stored;

    private boolean settingsApplied;

    private record Opened(GroupState state, GroupPlan plan) {}

    GroupImport(Destination to, UserImport users, MemberImport members, Room room, Mode mode) {
        this.to = to;
        this.tasks = to.tasks();
        this.users = users;
        this.members = members;
        this.room = room;
        this.mode = mode;
        this.name = room.name();
        this.conflicts = new Conflicts(to);
        this.overlap = new Overlap(to, users, name, conflicts);
    }

    /** Takes the next batch, and returns how many of its messages it stored. A group without messages has one empty batch. */
    long take(List<FileMessage> batch) {
        if (!opened) {
            opened = true;
            group = open().map(state -> new Opened(state, GroupPlan.read(to, users, room, state, conflicts)));
            stored = group.map(found -> found.state().last()).orElse(0L);
        }
        if (failed || group.isEmpty()) {
            return 0;
        }
        try {
            return take(batch, group.get());
        } catch (RuntimeException e) {
            failed = true;
            throw e;
        }
    }

    private long take(List<FileMessage> batch, Opened found) {
        // The file's earlier run has stored and compared its messages, which may be trimmed by now.
        long added = found.state().mark().sameFile() ? 0 : takeMessages(batch, found);
        boolean isLast = batch.isEmpty() || batch.getLast().number() == room.messages();
        if (isLast && applies()) {
            applySettings(found);
            members.plan(room, found.plan().finish(), roleOfJoiner(found.state()));
        }
        return added;
    }

    private boolean applies() {
        return mode == Mode.APPLY && !conflicts.found();
    }

    private long takeMessages(List<FileMessage> batch, Opened found) {
        List<FileMessage> rest = compareStored(batch);
        int missing = rest.size();
        if (missing > 0 && found.state().info().members() > 0 && !conflicts.found()) {
            conflicts.addOfMessage(
                    rest.get(0).line(),
                    "the group " + name + " has members, so it takes no more imported messages",
                    "give the group another name, or remove the messages that it lacks");
        }
        while (!rest.isEmpty() && applies()) {
            applySettings(found);
            rest = append(rest);
        }
        if (!applies()) {
            return 0;
        }
        batch.stream()
                .filter(FileMessage::isRetracted)
                .forEach(message ->
                        to.marks().add(new ImportMarks.Mark(Overlap.retractionKey(name, message), List.of())));
        return missing;
    }

    /** Returns the messages that the group lacks. */
    private List<FileMessage> compareStored(List<FileMessage> messages) {
        int common = (int) messages.stream()
                .takeWhile(message -> message.number() <= stored)
                .count();
        Overlap.Differences differences = overlap.compare(messages.subList(0, common));
        if (applies()) {
            for (FileMessage message : differences.toRetract()) {
                tasks.call(() -> to.client().retract(new MessageId(name, message.number())));
            }
            for (FileMessage message : differences.retractedSince()) {
                to.warnings()
                        .add(message.line(), name + "/" + message.number() + " was retracted, and stays retracted");
            }
            for (FileMessage message : differences.incomplete()) {
                to.warnings()
                        .add(
                                message.line(),
                                name + "/" + message.number()
                                        + " is already stored, and gets no more mentions or reactions");
            }
        }
        return messages.subList(common, messages.size());
    }

    /** Returns the messages that the group still lacks. */
    private List<FileMessage> append(List<FileMessage> messages) {
        long after = messages.get(0).number() - 1;
        List<ImportedMessage> imported = messages.stream()
                .map(message -> FileMessages.imported(message, users))
                .toList();
        Optional<Long> last =
                tasks.callUnless(ErrorCode.IMPORT_MISMATCH, () -> to.backEnd().importMessages(name, after, imported));
        if (last.isPresent()) {
            stored = last.get();
            return List.of();
        }
        // The repeat of a call whose response was lost also gets that error.
        stored = tasks.call(() -> to.backEnd().feed().entry(name)).last();
        if (stored < after) {
            conflicts.add(
                    messages.get(0).line(), "the group " + name + " has lost messages that this run imported", "");
        }
        return compareStored(messages);
    }

    private void applySettings(Opened found) {
        if (!settingsApplied) {
            found.plan().applySettings();
            settingsApplied = true;
        }
    }

    /** Returns empty for an existing group, in which a former reader would return as a reader. */
    private static Optional<GroupRole> roleOfJoiner(GroupState state) {
        if (state.access() != GroupState.Access.NEW) {
            return Optional.empty();
        }
        return Optional.of(state.info().announcements() ? GroupRole.READER : GroupRole.MEMBER);
    }

    private Optional<GroupState> open() {
        if (mode == Mode.APPLY) {
            return create().map(result -> result.created()
                    ? GroupState.created(result.group(), room)
                    : GroupState.read(to, result.group(), room));
        }
        Optional<GroupInfo> existing = find();
        if (existing.isPresent() && room.settings().value().deleted()) {
            conflicts.add(
                    room.settings().line(),
                    "the group " + name + " exists, and an import deletes no group",
                    "delete the group through the API, or remove its lines");
            return Optional.empty();
        }
        return existing.map(info -> GroupState.read(to, info, room));
    }

    private Optional<GroupInfo> find() {
        try {
            return tasks.callUnless(
                            ErrorCode.UNKNOWN_NAME,
                            () -> to.client().groupSettings().get(name))
                    .filter(info -> info.managedBy().equals(Optional.of(to.issuer())));
        } catch (PeerLinkException e) {
            if (e.code() != ErrorCode.NOT_A_MEMBER) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Optional<PutGroupResult> create() {
        Line.Group line = room.settings().value();
        GroupSettings wanted = GroupSettings.none()
                .withTitle(line.title().orElse(""))
                .withSharedHistory(line.sharedHistory().orElse(true) || room.messages() > 0)
                .withAnnouncements(line.announcements().orElse(false));
        GroupSettings ofKind = line.isChannel() ? wanted.asChannel() : line.isPair() ? wanted.asPair() : wanted;
        GroupSettings complete = line.retention().map(ofKind::withRetention).orElse(ofKind);
        Optional<PutGroupResult> result =
                tasks.callUnless(ErrorCode.NAME_TAKEN, () -> to.backEnd().putGroup(name, List.of(), complete));
        if (result.isPresent()) {
            return result;
        }
        if (to.marks().get(AppliedLines.of(name)).sameFile()
                && users.peerName(name).isEmpty()) {
            to.warnings().add(room.settings().line(), "the group " + name + " was deleted, and stays deleted");
            return result;
        }
        throw new CliException(
                ExitCode.CONFLICT,
                "NAME_TAKEN",
                "the name " + name
                        + " belongs to a peer, to a deleted group or to a group that the issuer does not manage",
                "users and groups share one set of names, so give the groups of the file a prefix");
    }
}
