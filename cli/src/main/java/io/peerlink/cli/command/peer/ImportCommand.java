package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.Secrets;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.cli.output.Table;
import io.peerlink.cli.transfer.apply.Importer;
import io.peerlink.cli.transfer.file.ImportFile;
import io.peerlink.cli.transfer.file.Progress;
import io.peerlink.cli.transfer.slack.SlackExport;
import io.peerlink.client.BackEnd;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.home.FileReplacement;
import io.peerlink.text.Durations;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink import}. */
@Command(
        name = "import",
        header = "Import the users, groups and message history of an issuer from JSON lines or from Slack.",
        description = {
            "Run it as the issuer's back end, or as an operator, for whom it creates the back end ISSUER-import.",
            "It validates the whole file before it imports anything, and resumes when it is repeated.",
            "The lines can be in any order, and peerlink export --issuer writes the same format:%n",
            "  {\"type\":\"user\",\"subject\":\"ann\",\"display_name\":\"Ann Lee\"}",
            "  {\"type\":\"group\",\"group\":\"t-17\",\"title\":\"Late parcel\"}",
            "  {\"type\":\"member\",\"group\":\"t-17\",\"user\":\"ann\"}",
            "  {\"type\":\"message\",\"group\":\"t-17\",\"sender\":\"ann\",",
            "   \"sent_at\":\"2024-03-01T09:00:00+01:00\",\"text\":\"Where is it?\"}%n",
            "Each object must be on one line, unless the file is one JSON array. docs/moving-in.md describes all fields."
        })
public final class ImportCommand implements Callable<Integer> {
    private static final Duration FOR_GOOD = Duration.ofDays(36_500);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--issuer",
            required = true,
            paramLabel = "ISSUER",
            description = "the issuer of the users, by its name in access.issuers")
    private String issuer = "";

    @Option(
            names = "--check",
            description =
                    "validate the file and change nothing; with a credential, also check the routers' limits and existing groups")
    private boolean check;

    @Option(
            names = "--ids",
            paramLabel = "FILE",
            description = "write each message's old and new id to this file, as JSON lines")
    private @Nullable Path ids;

    @ArgGroup(exclusive = false, heading = "From Slack:%n")
    private @Nullable SlackOptions slack;

    @Parameters(
            paramLabel = "FILE",
            description = "plain or gzip; - reads standard input. With --from slack, the export's ZIP file or folder")
    private String fileName = "";

    @Override
    public Integer call() throws Exception {
        CommandSpec command = Objects.requireNonNull(spec);
        CommonOptions options = CommonOptions.of(command);
        Progress progress =
                new Progress(System.err::println, Duration.ofSeconds(StandardStreams.stderrIsTerminal() ? 2 : 10));
        try (InputStream input = slack == null ? open() : InputStream.nullInputStream();
                SlackExport export = slack == null ? null : slack.open(Path.of(fileName));
                ImportFile file = new ImportFile(progress)) {
            Runnable read = () -> read(file, input, export);
            if (check && options.idOrEmpty().isEmpty() && Secrets.peerToken().isEmpty()) {
                read.run();
                progress.note(
                        "note: without --id or PEERLINK_TOKEN, the routers' retention and limits are not checked");
                print(options.printer(), file.counts(), 0);
                return ExitCode.OK.number();
            }
            return PeerTask.runAsBackEnd(command, issuer, task -> run(task, read, file, progress));
        } catch (UncheckedIOException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "FAILED",
                    String.valueOf(e.getMessage()),
                    "repeat the command to resume the import");
        }
    }

    private InputStream open() {
        try {
            return fileName.equals("-") ? System.in : new FileInputStream(fileName);
        } catch (FileNotFoundException e) {
            throw new CliException(
                    ExitCode.USAGE, "USAGE", "cannot read " + e.getMessage(), "name a file, or - for standard input");
        }
    }

    private void read(ImportFile file, InputStream input, @Nullable SlackExport export) {
        if (export == null) {
            file.read(input);
        } else {
            file.read(export);
        }
        if (ids != null) {
            writeIds(file, ids);
        }
    }

    /** The ids follow from the file alone. Writing them first finds an unusable path before anything changes. */
    private void writeIds(ImportFile file, Path path) {
        try {
            if (Files.exists(path) && Files.exists(Path.of(fileName)) && Files.isSameFile(path, Path.of(fileName))) {
                throw new IOException("it is the file to import");
            }
            if (Files.exists(path) && !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("it is not a regular file");
            }
            FileReplacement.replace(path, stream -> {
                PrintStream out = new PrintStream(stream, false, StandardCharsets.UTF_8);
                file.writeIds(line -> out.print(Printer.line(line) + "\n"));
                if (out.checkError()) {
                    throw new IOException("the disk may be full");
                }
            });
        } catch (IOException e) {
            String cause = e instanceof NoSuchFileException || e instanceof AccessDeniedException
                    ? "the folder does not exist or is not writable"
                    : String.valueOf(e.getMessage());
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "cannot write " + path + ": " + cause,
                    "give --ids another file; nothing was changed");
        }
    }

    private void run(PeerTask task, Runnable read, ImportFile file, Progress progress) throws InterruptedException {
        PeerLinkClient client = task.client();
        BackEnd.Retention retention = task.await(client.backEnd(issuer).retention());
        progress.note("retention: the routers " + describe(retention));
        read.run();
        file.requireWithin(client.attachment().orElseThrow().limits().bodyBytesMax(), retention.max());
        ImportFile.Counts counts = file.counts();
        progress.note(String.format(
                Locale.ROOT,
                "the file is valid: %,d users (%,d without a line of their own), %,d groups (%,d with their own retention), %,d messages%s",
                counts.users(),
                counts.undeclaredUsers(),
                counts.groups(),
                counts.groupsWithOwnRetention(),
                counts.messages(),
                counts.reactions() == 0 ? "" : String.format(Locale.ROOT, ", %,d reactions", counts.reactions())));
        if (check) {
            Importer.check(client, issuer, file, progress);
        }
        print(task.printer(), counts, check ? 0 : Importer.run(client, issuer, file, progress));
        if (!check) {
            backUp(client.backEnd(issuer), progress);
        }
    }

    private static String describe(BackEnd.Retention retention) {
        return retention.byDefault().compareTo(FOR_GOOD) >= 0
                ? "keep a message for good, unless its group has its own retention"
                : "delete a message " + Durations.format(retention.byDefault())
                        + " after its import (retention.history), unless its group has its own retention of up to "
                        + Durations.format(retention.max());
    }

    /** The next scheduled backup can be a day away. */
    private static void backUp(BackEnd backEnd, Progress progress) throws InterruptedException {
        try {
            backEnd.backUp()
                    .get()
                    .ifPresent(name -> progress.note("backup: " + name + " in backups.dir has the import"));
        } catch (ExecutionException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "FAILED",
                    "the import is complete, but has no backup: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    "see the router's log, and repeat the command");
        }
    }

    private static void print(Printer printer, ImportFile.Counts counts, long newMessages) {
        printer.print(new Table(
                        List.of("users", "groups", "members", "messages", "imported"),
                        List.of(List.of(
                                counts.users(), counts.groups(), counts.members(), counts.messages(), newMessages)))
                .asProperties(printer.format()));
    }
}
