package io.peerlink.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.error.Failure;
import io.peerlink.client.Encryption;
import io.peerlink.client.MessageId;
import io.peerlink.client.Notice;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.Receipt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

final class PrinterTest {
    private static final MessageId ID = new MessageId("alice~bob", 3);
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");
    private static final List<OutputEvent> ALL = List.of(
            new OutputEvent.Received(ID, "bob", Optional.empty(), AT, Encryption.NONE, false, body("hi\nthere")),
            new OutputEvent.Received(
                    new MessageId("team", 1), "bob", Optional.of("team"), AT, Encryption.NONE, false, body("hi")),
            new OutputEvent.Sent(ID, "bob", 1),
            new OutputEvent.StateChanged(ID, Receipt.Kind.DELIVERED, "bob", AT),
            new OutputEvent.StateChanged(ID, Receipt.Kind.READ, "bob", AT),
            new OutputEvent.StateChanged(ID, Receipt.Kind.LEFT, "bob", AT),
            new OutputEvent.StateChanged(ID, Receipt.Kind.EXPIRED, "bob", AT),
            new OutputEvent.Registered("alice"),
            new OutputEvent.GroupCreated("team"),
            new OutputEvent.Joined("team"),
            new OutputEvent.Left("team"),
            new OutputEvent.MarkedRead("team"),
            new OutputEvent.Failed(new Failure(ExitCode.NOT_FOUND, "UNKNOWN_NAME", "no such \u001bname", "look")));

    private final List<String> lines = new ArrayList<>();

    @Test
    void plainLinesHaveAStableFormat() {
        print(OutputFormat.PLAIN, true);

        assertThat(lines)
                .containsExactly(
                        "bob : hi␊there",
                        "bob (team) : hi",
                        "Sent",
                        "Delivered to bob",
                        "Read by bob",
                        "Not delivered, left the group: bob",
                        "Not delivered, expired: bob",
                        "Registered alice",
                        "Group team created",
                        "Joined team",
                        "Left team",
                        "Marked team read",
                        "error: UNKNOWN_NAME no such ␛name");
    }

    @Test
    void messageTextCannotForgeTheSealedMarker() {
        Printer plain = new Printer(OutputFormat.PLAIN, true, new Theme(Ansi.OFF), lines::add);
        for (Encryption encryption : Encryption.values()) {
            String text = encryption.isReadable() ? "hi" : "";
            plain.print(new OutputEvent.Received(ID, "bob", Optional.empty(), AT, encryption, false, body(text)));
        }
        plain.print(new OutputEvent.KeyAccepted("bob", "SHA256:AA"));

        assertThat(lines)
                .startsWith("bob : hi", "bob [sealed] : hi", "bob [sealed, former key] : hi")
                .contains(
                        "bob [sealed, not opened] : KEY_CHANGED the key of bob differs from the pinned key; "
                                + "verify it with: peerlink keys show bob",
                        "Accepted the key of bob SHA256:AA");
        assertThat(lines.subList(3, Encryption.values().length))
                .allMatch(line -> line.matches("bob \\[sealed, not opened] : [A-Z_]+ .+"));
        assertThat(lines).hasSize(Encryption.values().length + 1);
    }

    @Test
    void jsonHasAnEncryptionField() {
        Printer json = new Printer(OutputFormat.JSON, true, new Theme(Ansi.OFF), lines::add);
        json.print(new OutputEvent.Received(ID, "bob", Optional.empty(), AT, Encryption.VERIFIED, false, body("hi")));
        json.print(new OutputEvent.Received(ID, "bob", Optional.empty(), AT, Encryption.NONE, false, body("hi")));
        json.print(new OutputEvent.Received(ID, "bob", Optional.empty(), AT, Encryption.VERIFIED, true, body("hi")));
        Printer table = new Printer(OutputFormat.TABLE, true, new Theme(Ansi.OFF), lines::add);
        table.print(new OutputEvent.Received(ID, "bob", Optional.empty(), AT, Encryption.VERIFIED, false, body("hi")));
        table.print(new OutputEvent.Received(ID, "bob", Optional.empty(), AT, Encryption.VERIFIED, true, body("hi")));

        assertThat(lines.get(0)).contains("\"encryption\":\"VERIFIED\"");
        assertThat(lines.subList(0, 2)).noneMatch(line -> line.contains("again"));
        assertThat(lines.get(1)).doesNotContain("encryption");
        assertThat(lines.get(2)).contains("\"encryption\":\"VERIFIED\"", "\"again\":true");
        assertThat(lines.get(3)).endsWith(" bob [sealed] : hi");
        assertThat(lines.get(4)).endsWith(" bob [sealed, again] : hi");
    }

    /** JSON must contain the exact bytes, because listen confirms each message that it prints. */
    @Test
    void binaryBodiesAreNotDecodedAsText() {
        byte[] bytes = {(byte) 0x89, 'P', 'N', 'G', 0, (byte) 0xff};
        Body picture = Body.of(
                "image/png", Encryption.NONE, bytes, new String(bytes, java.nio.charset.StandardCharsets.UTF_8));
        OutputEvent received =
                new OutputEvent.Received(ID, "bob", Optional.empty(), AT, Encryption.NONE, false, picture);
        Table history =
                new Table(List.of("content_type", "text", "body_base64"), List.of(ResultTables.values(picture, true)));

        new Printer(OutputFormat.PLAIN, true, new Theme(Ansi.OFF), lines::add).print(received);
        Printer json = new Printer(OutputFormat.JSON, true, new Theme(Ansi.OFF), lines::add);
        json.print(received);
        json.print(history);

        assertThat(lines.get(0)).isEqualTo("bob : [image/png, 6 bytes]");
        assertThat(lines.subList(1, 3)).allSatisfy(line -> {
            JsonObject object = JsonParser.parseString(line).getAsJsonObject();
            assertThat(object.get("content_type").getAsString()).isEqualTo("image/png");
            assertThat(java.util.Base64.getDecoder()
                            .decode(object.get("body_base64").getAsString()))
                    .isEqualTo(bytes);
            assertThat(object.has("text")).isFalse();
        });
    }

    @Test
    void errorsNameTheirLineOrRecipient() {
        Failure failure = new Failure(ExitCode.NOT_FOUND, "UNKNOWN_NAME", "no such name", "look");
        for (OutputFormat format : List.of(OutputFormat.PLAIN, OutputFormat.JSON)) {
            Printer printer = new Printer(format, true, new Theme(Ansi.OFF), lines::add);
            printer.print(new OutputEvent.Failed(failure, 7, "bob"));
            printer.print(new OutputEvent.Failed(failure, 0, "bob"));
        }

        new Printer(OutputFormat.PLAIN, true, new Theme(Ansi.OFF), lines::add)
                .print(new OutputEvent.Failed(new Failure(ExitCode.FAILED, "FAILED", "no: bob", ""), 0, "bob"));

        assertThat(lines.get(4)).isEqualTo("error: FAILED no: bob");
        assertThat(lines.subList(0, 2))
                .containsExactly(
                        "error: UNKNOWN_NAME no such name (line 7)", "error: UNKNOWN_NAME no such name (to bob)");
        assertThat(lines.get(2)).endsWith("\"line\":7,\"to\":\"bob\"}");
        assertThat(lines.get(3)).endsWith("\"hint\":\"look\",\"to\":\"bob\"}");
    }

    @Test
    void aWithheldMessageHasAFlagAndAnEmptyTextInJson() {
        Body body = new Body(
                OutgoingMessage.TEXT,
                "[withheld]",
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                false,
                true,
                Optional.empty(),
                MessageLabels.NONE);

        assertThat(Printer.json(new OutputEvent.Received(
                                new MessageId("team", 1),
                                "ann",
                                Optional.empty(),
                                Instant.EPOCH,
                                Encryption.NONE,
                                false,
                                body))
                        .toString())
                .contains("\"withheld\":true", "\"text\":\"\"");
    }

    private static Body body(String text) {
        return new Body(OutgoingMessage.TEXT, text, Optional.empty());
    }

    @Test
    void statesCanBeHidden() {
        print(OutputFormat.PLAIN, false);

        assertThat(lines)
                .hasSize(ALL.size() - 3)
                .noneMatch(line -> line.matches("Sent|Delivered.*|Read.*"))
                .contains("Not delivered, expired: bob", "Marked team read");
    }

    @Test
    void jsonHasOneObjectPerLine() {
        print(OutputFormat.JSON, true);

        assertThat(lines).hasSize(ALL.size()).allMatch(line -> line.startsWith("{") && !line.contains("\n"));
        JsonObject received = JsonParser.parseString(lines.get(0)).getAsJsonObject();
        assertThat(received.get("type").getAsString()).isEqualTo("received");
        assertThat(received.get("id").getAsString()).isEqualTo("alice~bob/3");
        assertThat(received.get("text").getAsString()).isEqualTo("hi\nthere");
        JsonObject delivered = JsonParser.parseString(lines.get(3)).getAsJsonObject();
        assertThat(delivered.get("type").getAsString()).isEqualTo("delivered");
        assertThat(delivered.get("peer").getAsString()).isEqualTo("bob");
    }

    @Test
    void controlCharactersAreEscapedInEveryFormatAndPreservedInJson() {
        String evil = "\u001b[2J\u009b\u202eli\u2028\udb40\udc41";
        OutputEvent received =
                new OutputEvent.Received(ID, evil, Optional.of(evil), AT, Encryption.NONE, false, body(evil));

        for (OutputFormat format : OutputFormat.values()) {
            new Printer(format, true, new Theme(Ansi.OFF), lines::add).print(received);
        }

        assertThat(lines)
                .noneMatch(line -> line.chars().anyMatch(c -> Character.isISOControl(c) || c == 0x202e || c == 0x2028));
        assertThat(lines.get(0)).startsWith("\u241b[2J\ufffd\ufffdli\ufffd\ufffd (\u241b");
        assertThat(lines.get(1)).contains("\ufffdli\ufffd\ufffd) : \u241b[2J");
        JsonObject object = JsonParser.parseString(lines.get(2)).getAsJsonObject();
        assertThat(object.get("text").getAsString()).isEqualTo(evil);
        assertThat(object.get("sender").getAsString()).isEqualTo(evil);
    }

    @Test
    void tablesAreAlignedOrPlainOrJson() {
        Table table = new Table(List.of("peer", "n"), List.of(List.of("bob", 12), List.of("caroline", 3)));

        new Printer(OutputFormat.TABLE, true, new Theme(Ansi.OFF), lines::add).print(table);
        new Printer(OutputFormat.PLAIN, true, new Theme(Ansi.OFF), lines::add).print(table);
        new Printer(OutputFormat.JSON, true, new Theme(Ansi.OFF), lines::add).print(table);

        assertThat(lines)
                .containsExactly(
                        "PEER      N",
                        "bob       12",
                        "caroline  3",
                        "bob 12",
                        "caroline 3",
                        "{\"peer\":\"bob\",\"n\":12}",
                        "{\"peer\":\"caroline\",\"n\":3}");
    }

    @Test
    void unknownValuesAreNullInJson() {
        Table table = new Table(List.of("text", "n"), List.of(List.of("-", Table.NOT_KNOWN)));

        new Printer(OutputFormat.PLAIN, true, new Theme(Ansi.OFF), lines::add).print(table);
        new Printer(OutputFormat.JSON, true, new Theme(Ansi.OFF), lines::add).print(table);

        assertThat(lines).containsExactly("- -", "{\"text\":\"-\",\"n\":null}");
    }

    /** Compares the output with the table in docs/command-line.md. */
    @Test
    void jsonTypesAndFieldsMatchTheDocumentation() throws IOException {
        Map<String, List<String>> documented = new HashMap<>();
        for (String line : Files.readAllLines(Path.of("../docs/command-line.md"))) {
            String[] cells = line.split("\\|", -1);
            if (line.startsWith("| `") && cells.length == 4) {
                names(cells[1]).forEach(type -> documented.put(type, names(cells[2])));
            }
        }
        List<OutputEvent> all = new ArrayList<>(ALL);
        all.add(new OutputEvent.Received(ID, "bob", Optional.of("g"), AT, Encryption.VERIFIED, true, body("hi")));
        all.add(new OutputEvent.KeyAccepted("bob", "SHA256:AA"));
        all.add(new OutputEvent.QueueCreated("jobs"));
        all.add(NoticeViews.notice(new Notice.ScheduleSent(1, ID, AT)).orElseThrow());
        all.add(new OutputEvent.DeadLettersChanged(EventType.RETRIED, "jobs", 2));
        all.add(new OutputEvent.Handled(ID, OutputEvent.Handled.Result.ATTEMPT_FAILED, 1, "exit status 1"));
        all.add(new OutputEvent.StateChanged(
                ID, Receipt.Kind.FAILED, "bob", AT, "", Optional.of(new io.peerlink.client.Failure("no", 2)), true));
        all.add(new OutputEvent.Changed(EventType.INVITED, "bob", "team"));
        all.add(new OutputEvent.Failed(new Failure(ExitCode.FAILED, "FAILED", "so", ""), 7, "bob"));
        Printer printer = new Printer(OutputFormat.JSON, true, new Theme(Ansi.OFF), lines::add);
        all.forEach(printer::print);

        assertThat(all.stream().map(Object::getClass).distinct())
                .hasSameSizeAs(OutputEvent.class.getPermittedSubclasses());
        for (String line : lines) {
            JsonObject object = JsonParser.parseString(line).getAsJsonObject();
            String type = object.remove("type").getAsString();
            assertThat(documented).containsKey(type);
            assertThat(documented.get(type)).as(type).containsAll(object.keySet());
        }
    }

    private static List<String> names(String cell) {
        return Pattern.compile("`([a-z_0-9]+)`")
                .matcher(cell)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void coloursAreForTerminalsOnly() {
        new Printer(OutputFormat.TABLE, true, new Theme(Ansi.OFF), lines::add).print(ALL.get(3));
        new Printer(OutputFormat.TABLE, true, new Theme(Ansi.ON), lines::add).print(ALL.get(3));

        assertThat(lines.get(0)).isEqualTo("✓✓ Delivered to bob");
        assertThat(lines.get(1)).contains("\u001b[").contains("✓✓ Delivered to bob");
    }

    private void print(OutputFormat format, boolean states) {
        Printer printer = new Printer(format, states, new Theme(Ansi.OFF), lines::add);
        ALL.forEach(printer::print);
    }
}
