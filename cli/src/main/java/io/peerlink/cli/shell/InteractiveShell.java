package io.peerlink.cli.shell;

import io.peerlink.cli.files.OwnerOnly;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Theme;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.ConnectionState;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.home.UserDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * The JLine shell for a terminal. It keeps a history, completes commands and known names, and prints incoming messages above the input
 * line. The prompt shows the peer and the connection state.
 */
final class InteractiveShell {
    private final CommonOptions options;
    private final Theme theme;
    private final Printer printer;
    private final ShellSession session;
    private final Terminal terminal;
    private final LineReader reader;
    private final ShellCommands commands;
    private final CommandLine line;

    /** @param encrypt true to start with end-to-end encryption enabled */
    InteractiveShell(CommonOptions options, boolean encrypt) throws IOException {
        this.options = options;
        this.theme = options.theme();
        this.terminal = TerminalBuilder.builder().system(true).build();
        OutputFormat format = options.format();
        this.printer = new Printer(format, options.statesShown(), theme, this::printAbove);
        this.session = new ShellSession(PeerSource.of(options), options.timeout(), printer, this::onConnection);
        session.encrypt(encrypt);
        session.showActivity(text -> printer.note(theme.style("faint", "· " + text)));
        this.commands = new ShellCommands(session, printer, options.idOrEmpty());
        this.line = commands.commandLine();
        this.reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("peerlink")
                .completer((lineReader, parsed, candidates) -> complete(parsed, candidates))
                // "!" is punctuation in a chat.
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .build();
        reader.setVariable(LineReader.HISTORY_FILE, historyFile());
    }

    int run() throws IOException {
        try (terminal;
                session) {
            printer.note(theme.style("faint", "PeerLink shell. HELP lists the commands, Ctrl-D leaves."));
            session.attachIfRegistered(options.idOrEmpty());
            String next = session.nextStep(options.idOrEmpty());
            if (!next.isEmpty()) {
                printer.note(theme.style("faint", next));
            }
            while (!commands.isQuit()) {
                try {
                    List<String> words = ShellLine.words(reader.readLine(prompt()));
                    if (!words.isEmpty()) {
                        line.execute(words.toArray(String[]::new));
                    }
                } catch (UserInterruptException e) {
                    // Ctrl-C discards the current line.
                } catch (EndOfFileException e) {
                    break;
                }
            }
        }
        return session.exitCode().number();
    }

    private String prompt() {
        Optional<PeerLinkClient> client = session.attached();
        if (client.isEmpty()) {
            return theme.style("bold", "peerlink> ");
        }
        String name = client.get().name();
        boolean up = client.get().state() == ConnectionState.ATTACHED;
        String router =
                client.get().attachment().map(attachment -> attachment.router()).orElse("?");
        return up ? theme.style("bold,green", name + "@" + router + "> ") : theme.style("bold,yellow", name + "@…> ");
    }

    private void onConnection(ConnectionEvent event) {
        switch (event) {
            case ConnectionEvent.Lost lost ->
                printAbove(theme.style("yellow", "· link lost (" + lost.reason() + "), looking for a router"));
            case ConnectionEvent.Attached attached ->
                printAbove(theme.style(
                        "faint", "· attached to " + attached.attachment().address()));
            default -> {}
        }
    }

    private void printAbove(String text) {
        if (reader != null && reader.isReading()) {
            reader.printAbove(text);
        } else {
            terminal.writer().println(text);
            terminal.writer().flush();
        }
    }

    private void complete(ParsedLine parsed, List<Candidate> candidates) {
        if (parsed.wordIndex() == 0) {
            line.getSubcommands().keySet().forEach(command -> candidates.add(new Candidate(command)));
        } else if (parsed.wordIndex() == 1) {
            session.names().forEach(name -> candidates.add(new Candidate(name)));
        }
    }

    /** Returns JLine's history file. Only its owner can read it, because it contains message texts. */
    private static @Nullable Path historyFile() throws IOException {
        Path directory = UserDirectories.ofProcess().state().orElse(null);
        // Without a file, JLine keeps the history in memory.
        return directory == null
                ? null
                : OwnerOnly.file(OwnerOnly.directory(directory).resolve("history"));
    }
}
