package io.peerlink.cli.shell;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine;

/** Builds the shell's HELP output and its suggestions for mistyped commands. Stateless. */
final class ShellHelp {
    private record Subject(String title, List<String> commands) {
        Subject(String title, String... commands) {
            this(title, List.of(commands));
        }
    }

    private static final List<Subject> SUBJECTS = List.of(
            new Subject("Session", "REGISTER", "HELP", "QUIT"),
            new Subject("Messages", "SEND_MSG", "STATUS", "PENDING", "HISTORY", "READ"),
            new Subject("Requests", "REQUEST", "REPLY"),
            new Subject("Chat", "CONVERSATIONS", "PRESENCE", "PEERS", "EDIT", "REACT", "UNREACT", "MUTE", "UNMUTE"),
            new Subject("Queues", "CREATE_QUEUE", "JOIN_QUEUE", "QUEUES", "QUEUE_INFO", "DEAD_LETTERS"),
            new Subject(
                    "Groups",
                    "CREATE_GROUP",
                    "CREATE_PRIVATE_GROUP",
                    "JOIN_GROUP",
                    "LEAVE_GROUP",
                    "GROUPS",
                    "MEMBERS",
                    "INVITATIONS"),
            new Subject("Channels and threads", "CREATE_CHANNEL", "WATCH", "THREAD"),
            new Subject("Group administration", "INVITE", "REMOVE", "BAN", "UNBAN", "ROLE", "TRANSFER", "DELETE_GROUP"),
            new Subject("Blocking", "BLOCK", "UNBLOCK", "BLOCKED"),
            new Subject("Encryption", "ENCRYPT", "KEYS", "ACCEPT_KEY"));

    private static final int PREFIX_LENGTH_MIN = 3;
    /** Shorter words get one typo instead of two; otherwise they would match unrelated commands. */
    private static final int TWO_TYPOS_LENGTH_MIN = 6;

    private ShellHelp() {}

    /** Returns the lines of HELP: a heading per subject, followed by its commands. */
    static List<String> lines(CommandLine shell) {
        List<String> lines = new ArrayList<>();
        for (Subject subject : SUBJECTS) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.add(subject.title() + ":");
            for (String name : subject.commands()) {
                CommandLine command =
                        Objects.requireNonNull(shell.getSubcommands().get(name), name);
                lines.add(String.format(
                        "  %-28s %s",
                        command.getHelp().synopsis(0).strip(),
                        command.getCommandSpec().usageMessage().header()[0]));
            }
        }
        return lines;
    }

    /** Returns the error message for an unknown command. It includes the suggestions, as plain output omits hints. */
    static String unknownCommand(CommandLine shell, String typed) {
        List<String> similar = similar(shell.getSubcommands().keySet(), typed.toUpperCase(Locale.ROOT));
        return "unknown command " + typed
                + (similar.isEmpty() ? "" : "; did you mean " + String.join(" or ", similar) + "?");
    }

    /** Returns the commands that start with the word or, if there are none, the nearest ones by edit distance. */
    private static List<String> similar(Collection<String> commands, String word) {
        List<String> found = commands.stream()
                .filter(command -> word.length() >= PREFIX_LENGTH_MIN && command.startsWith(word))
                .toList();
        int typosMax = word.length() < PREFIX_LENGTH_MIN ? 0 : word.length() < TWO_TYPOS_LENGTH_MIN ? 1 : 2;
        for (int typos = 1; found.isEmpty() && typos <= typosMax; typos++) {
            int allowed = typos;
            found = commands.stream()
                    .filter(command -> isWithin(allowed, word, command))
                    .toList();
        }
        return found.stream().sorted().toList();
    }

    /** Whether at most {@code edits} insertions, deletions, substitutions or adjacent swaps turn a into b. */
    private static boolean isWithin(int edits, String a, String b) {
        if (a.isEmpty() || b.isEmpty() || Math.abs(a.length() - b.length()) > edits) {
            return Math.max(a.length(), b.length()) <= edits;
        }
        if (a.charAt(0) == b.charAt(0)) {
            return isWithin(edits, a.substring(1), b.substring(1));
        }
        if (edits == 0) {
            return false;
        }
        boolean swapped = a.length() > 1 && b.length() > 1 && a.charAt(0) == b.charAt(1) && a.charAt(1) == b.charAt(0);
        return (swapped && isWithin(edits - 1, a.substring(2), b.substring(2)))
                || isWithin(edits - 1, a.substring(1), b.substring(1))
                || isWithin(edits - 1, a.substring(1), b)
                || isWithin(edits - 1, a, b.substring(1));
    }
}
