package io.peerlink.cli.output;

import io.peerlink.cli.output.OutputEvent.Failed;
import io.peerlink.cli.output.OutputEvent.Received;
import io.peerlink.cli.output.OutputEvent.Sent;
import io.peerlink.cli.output.OutputEvent.StateChanged;
import io.peerlink.client.Receipt;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import picocli.CommandLine.Help.Ansi;

/** Adds colours and tick marks to terminal output. Honours NO_COLOR and similar settings through picocli's {@link Ansi}. */
public final class Theme {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final Ansi ansi;

    public Theme(Ansi ansi) {
        this.ansi = ansi;
    }

    /** Styles the plain line of an event. */
    String colour(OutputEvent event, String plain) {
        if (event instanceof Received received) {
            String time = CLOCK.format(received.sentAt().atZone(ZoneId.systemDefault()));
            String from = TerminalText.neutralise(received.sender()
                    + received.group().map(group -> " (" + group + ")").orElse("")
                    + SealText.mark(received.encryption(), received.again()));
            return style("faint", time) + " " + style("bold,cyan", from) + " : " + plain.substring(from.length() + 3);
        }
        if (event instanceof Sent) {
            return style("faint", "✓ " + plain);
        }
        if (event instanceof StateChanged changed) {
            boolean good = changed.kind() == Receipt.Kind.DELIVERED || changed.kind() == Receipt.Kind.READ;
            return style(good ? "green" : "yellow", (good ? "✓✓ " : "✗ ") + plain);
        }
        if (event instanceof OutputEvent.Handled handled && handled.result() != OutputEvent.Handled.Result.CONFIRMED) {
            return style("yellow", plain);
        }
        return event instanceof Failed ? style("red", plain) : style("green", plain);
    }

    /** Returns the escape sequence that clears the screen, or empty if escape sequences are disabled. */
    public Optional<String> clearScreen() {
        return ansi.enabled() ? Optional.of("\033[H\033[2J") : Optional.empty();
    }

    /** Neutralises untrusted text and applies a picocli style such as {@code bold,green}, unless colour is off. */
    public String style(String style, String text) {
        String harmless = TerminalText.neutralise(text);
        if (!ansi.enabled()) {
            return harmless;
        }
        // Ansi.string would interpret markup in the text itself.
        var styles = Ansi.Style.parse(style);
        return Ansi.Style.on(styles) + harmless + Ansi.Style.off(styles);
    }
}
