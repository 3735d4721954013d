package io.peerlink.cli.demo;

import io.peerlink.cli.output.TerminalText;
import io.peerlink.cli.output.Theme;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Prints the demo's narration. Thread-safe. */
final class Narrator {
    private final Theme theme;
    private final PrintStream out;
    private final long startedAt = System.nanoTime();

    Narrator(Theme theme, PrintStream out) {
        this.theme = theme;
        this.out = new PrintStream(out, true, StandardCharsets.UTF_8);
    }

    /** Prints the heading of a scene. */
    synchronized void scene(String title) {
        out.println();
        out.println(theme.style("bold,cyan", "── " + title + " ") + theme.style("faint", clock()));
    }

    /** Prints a line of narration. */
    synchronized void say(String text) {
        out.println("   " + text);
    }

    /** Prints a command that a peer types. */
    synchronized void does(String peer, String command) {
        out.println("   " + theme.style("bold", peer + "> ") + command);
    }

    /** Prints a line of a peer's output. */
    synchronized void sees(String peer, String line) {
        out.println(
                "   " + theme.style("faint", peer + " sees ") + theme.style("green", TerminalText.neutralise(line)));
    }

    /** Prints a failure or an injected fault. */
    synchronized void warn(String text) {
        out.println("   " + theme.style("bold,red", text));
    }

    /** Prints a line of the summary. */
    synchronized void fact(String what, String figure) {
        out.printf("   %-46s %s%n", what, theme.style("bold", figure));
    }

    private String clock() {
        return String.format("(%.1f s)", (System.nanoTime() - startedAt) / 1e9);
    }
}
