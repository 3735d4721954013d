package io.peerlink.cli.shell;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.cli.output.TerminalText;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink shell}: interactive on a terminal, line by line from a pipe. */
@Command(
        name = "shell",
        header = "Open an interactive shell to send and receive messages.",
        description = {
            "Attaches immediately if the name is registered with this machine's key; otherwise type REGISTER.",
            "Commands are case-insensitive, and HELP lists them. A request waits for its outcome for 30 s, or for",
            "--timeout if that is longer, so that it survives a leader change.%n",
            "  peerlink shell --id alice",
            "  printf 'REGISTER\\nSEND_MSG bob hello\\n' | peerlink shell --id alice"
        })
public final class ShellCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--encrypt", description = "encrypt messages end to end; direct messages only (or type ENCRYPT on)")
    private boolean encrypt;

    @Option(
            names = "--activity",
            description = "show typing and the sends of your other devices in a piped shell too; not in JSON")
    private boolean activity;

    @Override
    public Integer call() throws IOException {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        if (StandardStreams.isInteractive()) {
            return new InteractiveShell(options, encrypt).run();
        }
        Printer printer = options.printer();
        ShellSession session = new ShellSession(PeerSource.of(options), options.timeout(), printer, event -> {});
        session.encrypt(encrypt);
        if (activity) {
            session.showActivity(text -> printer.note(TerminalText.neutralise(text)));
        }
        return piped(session, System.in, printer, options.idOrEmpty());
    }

    /**
     * Runs commands from a pipe, without a prompt. It continues after an error, and stops when the input or the session ends. The first
     * failure determines the exit code.
     */
    static int piped(ShellSession session, InputStream input, Printer printer, String ownName) {
        try (session;
                PipedLines lines = new PipedLines(input)) {
            ShellCommands commands = new ShellCommands(session, printer, ownName);
            CommandLine line = commands.commandLine();
            session.runScript();
            session.attachIfRegistered(ownName);
            for (int number = 1; !commands.isQuit(); number++) {
                CompletableFuture<Optional<UserText>> next = lines.next();
                CompletableFuture.anyOf(next, session.ended()).join();
                if (session.ended().isDone() || next.join().isEmpty()) {
                    break;
                }
                UserText text = next.join().get();
                List<String> words = ShellLine.words(text.content());
                if (words.isEmpty()) {
                    continue;
                }
                session.atLine(number);
                if (text.malformedLine().isPresent()) {
                    session.failCommand(new CliException(
                            ExitCode.USAGE, "USAGE", "the line " + text.notValid(), "save the script as UTF-8"));
                } else {
                    line.execute(words.toArray(String[]::new));
                }
            }
            session.requireCluster();
        }
        return session.exitCode().number();
    }
}
