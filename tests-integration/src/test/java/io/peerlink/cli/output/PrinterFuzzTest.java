package io.peerlink.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.error.Failure;
import io.peerlink.client.Encryption;
import io.peerlink.client.MessageId;
import io.peerlink.client.Receipt;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Help.Ansi;

/** For any text in any field, an event prints as one line without terminal controls, and its JSON preserves every character. */
final class PrinterFuzzTest {
    private static final MessageId ID = new MessageId("team", 1);
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private final List<String> lines = new ArrayList<>();

    @FuzzTest
    void printsOneLineWithoutTerminalControls(byte[] input) {
        // Decode half of the inputs as UTF-16, which reaches far more characters than random UTF-8.
        boolean wide = input.length > 0 && input[0] == 0;
        String text = new String(input, wide ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8);

        String safe = TerminalText.neutralise(text);
        assertThat(safe.codePoints()).noneMatch(PrinterFuzzTest::isTerminalControl);
        assertThat(safe.codePointCount(0, safe.length())).isEqualTo(text.codePointCount(0, text.length()));
        assertThat(TerminalText.neutralise(safe)).isEqualTo(safe);
        for (OutputEvent happening : events(text)) {
            for (OutputFormat format : OutputFormat.values()) {
                lines.clear();
                new Printer(format, true, new Theme(Ansi.OFF), lines::add).print(happening);
                assertThat(lines).as("%s as %s", happening, format).hasSize(1);
                assertThat(lines.get(0).codePoints())
                        .as("%s as %s", happening, format)
                        .noneMatch(PrinterFuzzTest::isTerminalControl);
            }
        }
        table(text);
    }

    private void table(String text) {
        Table table = new Table(List.of("peer", "text"), List.of(List.of(text, text), List.of("bob", 1)));
        for (OutputFormat format : OutputFormat.values()) {
            lines.clear();
            new Printer(format, true, new Theme(Ansi.OFF), lines::add).print(table);
            assertThat(lines).hasSize(format == OutputFormat.TABLE ? 3 : 2);
            assertThat(lines)
                    .allSatisfy(line -> assertThat(line.codePoints()).noneMatch(PrinterFuzzTest::isTerminalControl));
        }
        JsonObject row = JsonParser.parseString(json(table)).getAsJsonObject();
        assertThat(row.get("text").getAsString()).isEqualTo(text);
    }

    private String json(Table table) {
        lines.clear();
        new Printer(OutputFormat.JSON, true, new Theme(Ansi.OFF), lines::add).print(table);
        return lines.get(0);
    }

    private static List<OutputEvent> events(String text) {
        return List.of(
                new OutputEvent.Received(
                        ID,
                        text,
                        Optional.of(text),
                        Instant.EPOCH,
                        Encryption.NONE,
                        false,
                        new Body(text, text, Optional.empty())),
                new OutputEvent.Received(
                        ID,
                        text,
                        Optional.empty(),
                        Instant.EPOCH,
                        Encryption.KEY_CHANGED,
                        false,
                        new Body(text, text, Optional.empty())),
                new OutputEvent.KeyAccepted(text, text),
                new OutputEvent.Sent(ID, text, 1),
                new OutputEvent.StateChanged(ID, Receipt.Kind.READ, text, Instant.EPOCH),
                new OutputEvent.Registered(text),
                new OutputEvent.GroupCreated(text),
                new OutputEvent.Joined(text),
                new OutputEvent.Left(text),
                new OutputEvent.MarkedRead(text),
                new OutputEvent.Failed(new Failure(ExitCode.FAILED, text, text, text)));
    }

    private static boolean isTerminalControl(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> codePoint != ZERO_WIDTH_JOINER;
            default -> false;
        };
    }
}
