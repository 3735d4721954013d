package io.peerlink.cli.command.peer;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.exec.StopSignal;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.cli.transfer.export.IssuerExport;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.FileFollowStore;
import io.peerlink.client.FollowStore;
import io.peerlink.client.Follower;
import io.peerlink.client.PeerLinkException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The form of {@code peerlink export} with {@code --issuer}. */
final class IssuerExportOptions {
    @Option(
            names = "--issuer",
            required = true,
            paramLabel = "ISSUER",
            description =
                    "write this issuer's managed groups, as its back end or an operator, in the format of peerlink import")
    private String issuer = "";

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "write only what changed since the last run with this file")
    private @Nullable Path state;

    @Option(names = "--follow", description = "keep writing the changes until the command is stopped")
    private boolean follow;

    int export(CommandSpec spec) throws Exception {
        try (FileFollowStore file = state == null ? null : FileFollowStore.open(state)) {
            if (follow) {
                return follow(spec, file == null ? FollowStore.inMemory() : file);
            }
            FollowStore store = file == null ? IssuerExport.withoutState() : file;
            return PeerTask.runAsBackEnd(spec, issuer, task -> catchUp(task, store));
        } catch (UncheckedIOException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "FAILED",
                    String.valueOf(e.getMessage()),
                    "give each export its own state file, in a writable directory");
        }
    }

    /** An export with a state serves a copy of the rooms, and only a complete one serves a move. */
    private void catchUp(PeerTask task, FollowStore store) throws InterruptedException {
        IssuerExport export = lines(task);
        if (state == null) {
            export.writeIssuer();
        }
        task.client().backEnd(issuer).catchUp(store, export).ended().join();
        if (state == null) {
            export.writeOtherUsers();
        }
    }

    private int follow(CommandSpec spec, FollowStore store) throws Exception {
        CompletableFuture<Void> stop =
                StopSignal.install("stopping", "stopping").first();
        while (true) {
            try {
                return PeerTask.serve(spec, UnaryOperator.identity(), stop, task -> {
                    try (Follower follower = task.client().backEnd(issuer).follow(store, lines(task))) {
                        CompletableFuture.anyOf(stop, follower.ended()).join();
                    }
                });
            } catch (CompletionException e) {
                // A restore ends the client, but the position remains usable.
                if (!(e.getCause() instanceof PeerLinkException refusal
                        && refusal.code() == ErrorCode.CLUSTER_CHANGED)) {
                    throw e;
                }
            }
        }
    }

    private IssuerExport lines(PeerTask task) throws InterruptedException {
        BackEnd backEnd = task.client().backEnd(issuer);
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        return new IssuerExport(
                backEnd,
                InstantSource.system(),
                task.client().name(),
                task.await(backEnd.retention()).byDefault(),
                follow,
                line -> {
                    out.print(Printer.line(line) + "\n");
                    StandardStreams.requireOutput("with --state, the next run continues at this line");
                },
                System.err::println);
    }
}
