package io.peerlink.cli.transfer;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.ImportedMessage;
import io.peerlink.client.IssuerUser;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Imports a validated file in three phases: the users, the groups with their messages, and the members. A group's first member ends its import, so
 * a phase starts only if the previous one had no error. Every step is safe to repeat, and the routers hold all the progress.
 */
public final class Importer {
    private static final CompletableFuture<Void> NOW = CompletableFuture.completedFuture(null);
    private static final int BATCH_MESSAGES_MAX = 1_000;
    /** A quarter of the routers' limit, because other users' sends wait while a log entry is written. */
    private static final int BATCH_BYTES_MAX = 256 * 1_024;

    private final PeerLinkClient client;
    private final BackEnd backEnd;
    private final ImportFile file;
    private final Progress progress;
    private final ImportTasks tasks;
    /** The users of the file that were erased on the routers, for example after an earlier run. */
    private final Set<String> erased = ConcurrentHashMap.newKeySet();

    private final AtomicLong usersDone = new AtomicLong();
    private final AtomicLong messagesDone = new AtomicLong();
    private final AtomicLong newMessages = new AtomicLong();

    private Importer(PeerLinkClient client, BackEnd backEnd, ImportFile file, Progress progress, ImportTasks tasks) {
        this.client = client;
        this.backEnd = backEnd;
        this.file = file;
        this.progress = progress;
        this.tasks = tasks;
    }

    /** Returns the number of messages that this run has stored. Throws {@link CliException} with the line of the first error. */
    public static long run(PeerLinkClient client, String issuer, ImportFile file, Progress progress) {
        BackEnd backEnd = client.backEnd(issuer);
        try (ImportTasks tasks = new ImportTasks(new Problems(progress::note));
                MemberImport members = new MemberImport(backEnd, tasks, progress)) {
            Importer importer = new Importer(client, backEnd, file, progress, tasks);
            file.forEachUser(user -> tasks.submit(user.line(), NOW, () -> importer.putUser(user.value())));
            tasks.finishPhase();
            if (!importer.erased.isEmpty()) {
                progress.note("warning: " + importer.erased.size()
                        + " users of the file are erased, so their messages are imported as retracted");
            }
            file.forEachRoom(room -> {
                importer.submitMessages(room);
                members.plan(room, user -> !importer.erased.contains(user) && !importer.isBackEnd(user));
            });
            tasks.finishPhase();
            members.addAll();
            tasks.finishPhase();
            return importer.newMessages.get();
        }
    }

    private boolean isBackEnd(String user) {
        return user.equals(client.name()) || file.isBackEnd(user);
    }

    private void putUser(Line.User user) {
        progress.report("users", usersDone.incrementAndGet(), file.counts().users());
        String subject = user.user();
        if (isBackEnd(subject)
                || tasks.callUnless(ErrorCode.NAME_TAKEN, () -> create(user)).isPresent()) {
            return;
        }
        if (tasks.callUnless(ErrorCode.UNKNOWN_NAME, () -> backEnd.getUser(subject))
                .filter(IssuerUser::erased)
                .isEmpty()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "NAME_TAKEN",
                    "the name of the user " + InvalidLine.quote(subject) + " belongs to another peer, group or issuer",
                    "ask an operator to run peerlink admin assign, or to set derive-names = always");
        }
        erased.add(subject);
    }

    private CompletableFuture<String> create(Line.User user) {
        String subject = user.user();
        CompletableFuture<String> name =
                user.byName() ? backEnd.putUserByName(subject) : CompletableFuture.completedFuture(subject);
        if (user.profile().isPresent()) {
            Profile profile = user.profile().get();
            name = name.thenCompose(any -> backEnd.putUser(
                    subject, profile.displayName(), profile.description(), profile.tags(), profile.listed()));
        } else if (!user.byName()) {
            name = backEnd.putUser(subject);
        }
        return user.suspended() ? name.thenCompose(any -> backEnd.suspendUser(subject)) : name;
    }

    private void submitMessages(Room room) {
        GroupImport group =
                new GroupImport(client, backEnd, tasks, room.settings().value(), room.messages());
        CompletableFuture<Void> previous = NOW;
        List<GroupImport.Message> batch = new ArrayList<>();
        int bytes = 0;
        for (var next = room.nextMessage(); next.isPresent(); next = room.nextMessage()) {
            ImportedMessage message = imported(room, next.get().value());
            if (batch.size() == BATCH_MESSAGES_MAX || (!batch.isEmpty() && bytes + message.size() > BATCH_BYTES_MAX)) {
                previous = submit(room, group, previous, batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
            batch.add(GroupImport.Message.of(next.get(), message));
            bytes += message.size();
        }
        submit(room, group, previous, batch);
    }

    private CompletableFuture<Void> submit(
            Room room, GroupImport group, CompletableFuture<Void> previous, List<GroupImport.Message> batch) {
        return tasks.submit(room.settings().line(), previous, () -> {
            newMessages.addAndGet(group.store(batch));
            progress.report(
                    "messages",
                    messagesDone.addAndGet(batch.size()),
                    file.counts().messages());
        });
    }

    private ImportedMessage imported(Room room, Line.Message line) {
        String sender = file.isBackEnd(line.sender()) ? client.name() : line.sender();
        if (line.content().isEmpty() || erased.contains(sender)) {
            return ImportedMessage.retracted(sender, line.sentAt());
        }
        Line.Content content = line.content().get();
        ImportedMessage message =
                ImportedMessage.bytes(sender, line.sentAt(), content.body().toByteArray(), content.contentType());
        for (Map.Entry<String, String> header : content.headers().entrySet()) {
            message = message.withHeader(header.getKey(), header.getValue());
        }
        return line.inReplyTo().flatMap(room::target).map(message::inReplyTo).orElse(message);
    }
}
