package io.peerlink.cli.transfer;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.ImportedMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PutGroupResult;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Creates one group, and stores its messages batch by batch. It skips what an earlier run has stored. One thread at a time. */
final class GroupImport {
    private final PeerLinkClient client;
    private final BackEnd backEnd;
    private final ImportTasks tasks;
    private final Line.Group settings;
    private final String name;
    private final long total;
    /** The number of the file's messages in the earlier batches. */
    private long passed;
    /** The group's last number on the routers; negative until the group exists. */
    private long stored = -1;

    /** False while {@code stored} is from the routers, and has not been compared with the file. */
    private boolean compared = true;

    private boolean failed;

    /** A message to import, and what identifies it among the stored ones. */
    record Message(long line, ImportedMessage content, long sentAtMs, int bodyHash) {
        static Message of(Numbered<Line.Message> line, ImportedMessage content) {
            return new Message(
                    line.line(),
                    content,
                    line.value().sentAt().toEpochMilli(),
                    line.value()
                            .content()
                            .map(given -> Arrays.hashCode(given.body().toByteArray()))
                            .orElse(0));
        }
    }

    GroupImport(PeerLinkClient client, BackEnd backEnd, ImportTasks tasks, Line.Group settings, long total) {
        this.client = client;
        this.backEnd = backEnd;
        this.tasks = tasks;
        this.settings = settings;
        this.name = settings.group().toLowerCase(Locale.ROOT);
        this.total = total;
    }

    /** Stores the next batch, and returns how many of its messages were new. After a failure, it ignores the later batches. */
    long store(List<Message> batch) {
        if (failed) {
            return 0;
        }
        failed = true;
        if (stored < 0) {
            create();
        }
        long before = stored;
        long end = passed + batch.size();
        compare(batch);
        while (stored < end) {
            long after = stored;
            List<ImportedMessage> rest =
                    batch.stream().skip(after - passed).map(Message::content).toList();
            // The repeat of a call whose response was lost also gets this error.
            tasks.callUnless(ErrorCode.IMPORT_MISMATCH, () -> backEnd.importMessages(name, after, rest))
                    .ifPresentOrElse(last -> stored = last, this::readPosition);
            compare(batch);
        }
        passed = end;
        failed = false;
        return Math.max(0, end - before);
    }

    private void create() {
        GroupSettings wanted = GroupSettings.none()
                .withTitle(settings.title())
                .withSharedHistory(settings.sharedHistory() || total > 0)
                .withAnnouncements(settings.announcements());
        GroupSettings complete = settings.retention().map(wanted::withRetention).orElse(wanted);
        PutGroupResult result = tasks.callUnless(
                        ErrorCode.NAME_TAKEN, () -> backEnd.putGroup(name, List.of(), complete))
                .orElseThrow(() -> new CliException(
                        ExitCode.CONFLICT,
                        "NAME_TAKEN",
                        "the name " + name
                                + " belongs to a peer, to a deleted group or to a group that the issuer does not manage",
                        "users and groups share one set of names, so give the groups of the file a prefix"));
        stored = 0;
        if (!result.created() && total > 0) {
            readPosition();
        }
    }

    private void readPosition() {
        stored = tasks.call(() -> backEnd.feed().entry(name)).last();
        compared = stored == 0;
        if (stored < passed) {
            throw conflict("the group " + name + " has lost messages that this run imported");
        }
    }

    /** Checks that the stored messages are the file's, by the last one that both have. A group of the same name could hold others. */
    private void compare(List<Message> batch) {
        long number = Math.min(stored, total);
        if (compared || number <= passed || number > passed + batch.size()) {
            return;
        }
        Message expected = batch.get((int) (number - passed - 1));
        // A trimmed message cannot be compared.
        tasks.callUnless(
                        ErrorCode.UNKNOWN_MESSAGE,
                        () -> client.chat().timeline(name).message(number))
                .filter(found -> !found.isImported()
                        || found.sentAt().toEpochMilli() != expected.sentAtMs()
                        || !(found.isRetracted() || Arrays.hashCode(found.body()) == expected.bodyHash()))
                .ifPresent(other -> {
                    throw conflict("the group " + name + " already has other messages: its number " + number
                            + " is not the message in line " + expected.line());
                });
        compared = true;
    }

    private static CliException conflict(String message) {
        return new CliException(
                ExitCode.CONFLICT,
                "IMPORT_MISMATCH",
                message,
                "use the file of the earlier run, or give the group another name");
    }
}
