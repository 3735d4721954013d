package io.peerlink.cli.transfer.apply;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.transfer.apply.GroupImport.Mode;
import io.peerlink.cli.transfer.file.FileMessage;
import io.peerlink.cli.transfer.file.ImportFile;
import io.peerlink.cli.transfer.file.Line;
import io.peerlink.cli.transfer.file.Numbered;
import io.peerlink.cli.transfer.file.Problems;
import io.peerlink.cli.transfer.file.Progress;
import io.peerlink.cli.transfer.file.Room;
import io.peerlink.client.BackEnd;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Imports a validated file in four phases: the comparison with existing groups, the users, the groups with their messages, and the members. A
 * group's first member ends its import, so a phase starts only if the previous one had no error. Every step is safe to repeat, and the routers hold
 * all the progress.
 */
public final class Importer implements AutoCloseable {
    private static final CompletableFuture<Void> NOW = CompletableFuture.completedFuture(null);
    private static final int BATCH_MESSAGES_MAX = 1_000;
    /** A quarter of the routers' limit, because other users' sends wait while a log entry is written. */
    private static final int BATCH_BYTES_MAX = 256 * 1_024;

    /** The mentions and reactions of a batch. It is below the routers' limit for the same reason. */
    private static final int BATCH_REFERENCES_MAX = 1_000;

    private final ImportFile file;
    private final Progress progress;
    private final ImportTasks tasks;
    private final Destination to;
    private final UserImport users;
    private final MemberImport members;

    private final AtomicLong newMessages = new AtomicLong();

    private Importer(PeerLinkClient client, String issuer, ImportFile file, Progress progress) {
        BackEnd backEnd = client.backEnd(issuer);
        this.file = file;
        this.progress = progress;
        this.tasks = new ImportTasks(new Problems(progress));
        AppliedLines marks = new AppliedLines(backEnd.importMarks(file.hash()), tasks);
        this.to = new Destination(client, issuer, backEnd, tasks, marks, new Warnings(progress), file.converter());
        this.users = new UserImport(to, file);
        this.members = new MemberImport(to, users, progress);
    }

    /** Compares the file with the existing groups, and changes nothing. Throws {@link CliException} with the line of the first conflict. */
    public static void check(PeerLinkClient client, String issuer, ImportFile file, Progress progress) {
        try (Importer importer = new Importer(client, issuer, file, progress)) {
            importer.check();
        }
    }

    /** Returns the number of messages that this run has stored. Throws {@link CliException} with the line of the first error. */
    public static long run(PeerLinkClient client, String issuer, ImportFile file, Progress progress) {
        try (Importer importer = new Importer(client, issuer, file, progress)) {
            importer.check();
            importer.apply();
            return importer.newMessages.get();
        }
    }

    private void check() {
        if (!tasks.call(() -> to.backEnd().groups("", 1)).items().isEmpty()) {
            phase(() -> submitRooms(Mode.CHECK, "messages checked"));
        }
    }

    private void apply() {
        tasks.startChanges();
        if (!file.nameSecrets().isEmpty()) {
            tasks.call(() -> to.backEnd().move().importNameSecrets(file.nameSecrets()));
        }
        // A user's blocks follow the creation of the users that they name, and share one mark with its other fields.
        phase(() -> submitUsers(user -> Optional.of(user.blocks().isEmpty() ? user : user.withoutFields())));
        if (file.hasBlocks()) {
            phase(() -> submitUsers(user -> user.blocks().isEmpty() ? Optional.empty() : Optional.of(user)));
        }
        if (users.erasedCount() > 0) {
            progress.note("warning: " + users.erasedCount()
                    + " users of the file are erased, so their messages are imported as retracted");
        }
        phase(() -> submitRooms(Mode.APPLY, "messages"));
        phase(members::submitAll);
    }

    private void phase(Runnable submission) {
        try {
            submission.run();
            tasks.finishPhase();
        } catch (CliException failure) {
            try {
                to.marks().flush();
            } catch (PeerLinkException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
        to.marks().flush();
    }

    private void submitUsers(Function<Line.User, Optional<Line.User>> part) {
        AtomicLong done = new AtomicLong();
        file.forEachUser(user -> part.apply(user.value())
                .ifPresent(fields -> tasks.submit(user.line(), NOW, () -> {
                    users.put(new Numbered<>(user.line(), fields));
                    progress.report(
                            "users", done.incrementAndGet(), file.counts().users());
                })));
    }

    private void submitRooms(Mode mode, String label) {
        AtomicLong done = new AtomicLong();
        file.forEachRoom(room -> {
            if (mode == Mode.CHECK || !room.settings().value().deleted()) {
                submitRoom(room, new GroupImport(to, users, members, room, mode), label, done);
            }
        });
    }

    private void submitRoom(Room room, GroupImport group, String label, AtomicLong done) {
        CompletableFuture<Void> previous = NOW;
        var next = room.nextMessage();
        do {
            List<FileMessage> batch = new ArrayList<>();
            int references = 0;
            for (int bytes = 0; next.isPresent() && batch.size() < BATCH_MESSAGES_MAX; next = room.nextMessage()) {
                bytes += FileMessages.imported(next.get(), users).size();
                references += next.get().references();
                if ((bytes > BATCH_BYTES_MAX || references > BATCH_REFERENCES_MAX) && !batch.isEmpty()) {
                    break;
                }
                batch.add(next.get());
            }
            previous = tasks.submit(room.settings().line(), previous, () -> {
                newMessages.addAndGet(group.take(batch));
                progress.report(
                        label, done.addAndGet(batch.size()), file.counts().messages());
            });
        } while (next.isPresent());
    }

    @Override
    public void close() {
        try (tasks;
                members) {
            to.warnings().summarize();
        }
    }
}
