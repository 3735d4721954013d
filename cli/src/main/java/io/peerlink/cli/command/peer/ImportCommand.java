package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.Secrets;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.cli.output.Table;
import io.peerlink.cli.transfer.ImportFile;
import io.peerlink.cli.transfer.Importer;
import io.peerlink.cli.transfer.Progress;
import io.peerlink.client.BackEnd;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.text.Durations;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink import}. */
@Command(
        name = "import",
        header = "Import the users, groups and message history of an issuer from JSON lines.",
        description = {
            "Run it as the issuer's back end. It validates the whole file before it changes anything, and resumes when it is repeated.",
            "The lines can be in any order, and peerlink export --issuer writes the same format:%n",
            "  {\"type\":\"user\",\"subject\":\"ann\",\"display_name\":\"Ann Lee\"}",
            "  {\"type\":\"group\",\"group\":\"t-17\",\"title\":\"Late parcel\"}",
            "  {\"type\":\"member\",\"group\":\"t-17\",\"user\":\"ann\"}",
            "  {\"type\":\"message\",\"group\":\"t-17\",\"sender\":\"ann\",",
            "   \"sent_at\":\"2024-03-01T09:00:00+01:00\",\"text\":\"Where is it?\"}%n",
            "Each object must be on one line, unless the file is one JSON array. docs/moving-in.md describes all fields."
        })
public final class ImportCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--issuer",
            required = true,
            paramLabel = "ISSUER",
            description = "the issuer whose back end you are")
    private String issuer = "";

    @Option(
            names = "--check",
            description =
                    "validate the file and change nothing; with a credential, also check the routers' limits and existing groups")
    private boolean check;

    @Parameters(paramLabel = "FILE", description = "plain or gzip; - reads standard input")
    private String fileName = "";

    @Override
    public Integer call() throws Exception {
        CommandSpec command = Objects.requireNonNull(spec);
        CommonOptions options = CommonOptions.of(command);
        Progress progress =
                new Progress(System.err::println, Duration.ofSeconds(StandardStreams.stderrIsTerminal() ? 2 : 10));
        try (InputStream input = open();
                ImportFile file = new ImportFile(progress)) {
            if (check && options.idOrEmpty().isEmpty() && Secrets.peerToken().isEmpty()) {
                file.read(input);
                progress.note(
                        "note: without --id or PEERLINK_TOKEN, the routers' retention and limits are not checked");
                print(options.printer(), file.counts(), 0);
                return ExitCode.OK.number();
            }
            return PeerTask.run(command, task -> run(task, input, file, progress));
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

    private void run(PeerTask task, InputStream input, ImportFile file, Progress progress) throws InterruptedException {
        PeerLinkClient client = task.client();
        BackEnd.Retention retention = task.await(client.backEnd(issuer).retention());
        progress.note("retention: the routers delete a message " + Durations.format(retention.byDefault())
                + " after its import (retention.history), unless its group has its own retention of up to "
                + Durations.format(retention.max()));
        file.read(input);
        file.requireWithin(client.attachment().orElseThrow().limits().bodyBytesMax(), retention.max());
        ImportFile.Counts counts = file.counts();
        progress.note(String.format(
                Locale.ROOT,
                "the file is valid: %,d users (%,d without a line of their own), %,d groups (%,d with their own retention), %,d messages",
                counts.users(),
                counts.undeclaredUsers(),
                counts.groups(),
                counts.groupsWithOwnRetention(),
                counts.messages()));
        if (check) {
            Importer.check(client, issuer, file, progress);
        }
        print(task.printer(), counts, check ? 0 : Importer.run(client, issuer, file, progress));
    }

    private static void print(Printer printer, ImportFile.Counts counts, long newMessages) {
        printer.print(new Table(
                        List.of("users", "groups", "members", "messages", "imported"),
                        List.of(List.of(
                                counts.users(), counts.groups(), counts.members(), counts.messages(), newMessages)))
                .asProperties(printer.format()));
    }
}
