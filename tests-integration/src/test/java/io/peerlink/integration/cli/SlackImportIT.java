package io.peerlink.integration.cli;

import static io.peerlink.integration.cli.ImportSite.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.transfer.export.IssuerExport;
import io.peerlink.cli.transfer.slack.SlackExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Imports Slack's exports into a router. In files and lines, single quotes stand for double quotes. */
@Tag("parallel")
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SlackImportIT {
    private static final Pattern WORD = Pattern.compile("w[0-9]+w");
    /** A forwarded message names its author, and so does a third sender's text in a room for two. */
    private static final Pattern QUOTED = Pattern.compile("(?m)^> ([^:\n]+):\n> (w[0-9]+w)$");

    private static final Pattern BYLINE = Pattern.compile("^(\\p{Lu}[^:\n]*): ");

    private final ImportSite site = new ImportSite();

    @AfterAll
    void close() {
        site.close();
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("peerlink.import-seeds", 6));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachWordIsStoredUnderItsAuthorOrReported(int seed, @TempDir Path directory) throws IOException {
        GeneratedSlackExport unpacked = new GeneratedSlackExport(seed, "F" + seed);
        assertImported(unpacked, unpacked.writeFolder(directory), "f" + seed + "-");
        GeneratedSlackExport packed = new GeneratedSlackExport(seed, "Z" + seed);
        assertImported(packed, packed.writeZip(directory), "z" + seed + "-");
    }

    private void assertImported(GeneratedSlackExport export, Path path, String prefix) throws IOException {
        site.importSlack(path, new SlackExport.Settings(false, prefix, false));

        String report = String.join("\n", site.notes) + "\n";
        export.omitted.forEach(
                (kind, count) -> assertThat(report).containsPattern("[:;] " + kind + ": " + count + "[;\n]"));
        export.omittedFolders.forEach((folder, count) ->
                assertThat(report).contains("the folder " + folder + " with " + count + " messages"));

        Map<String, String> names = new HashMap<>();
        Map<String, String> shown = new TreeMap<>();
        StringBuilder texts = new StringBuilder();
        for (JsonObject line : site.export(IssuerExport.withoutState())) {
            if (line.has("display_name")) {
                names.put(
                        line.get("name").getAsString(), line.get("display_name").getAsString());
            } else if (line.has("text") && line.get("group").getAsString().startsWith(prefix)) {
                String text = line.get("text").getAsString();
                Matcher byline = BYLINE.matcher(text);
                String author = byline.find()
                        ? byline.group(1)
                        : names.get(line.get("sender").getAsString());
                WORD.matcher(text)
                        .results()
                        .forEach(word -> assertThat(shown.put(word.group(), author))
                                .as("a second copy of %s", word.group())
                                .isNull());
                QUOTED.matcher(text).results().forEach(quoted -> shown.put(quoted.group(2), quoted.group(1)));
                texts.append(text).append('\n');
            }
        }
        assertThat(shown).isEqualTo(export.authors);
        export.references.forEach((word, rest) -> assertThat(texts).contains(word + rest + "\n"));
        assertThat(site.importSlack(path, new SlackExport.Settings(false, prefix, false)))
                .as("the messages that a repeat adds")
                .isZero();
    }

    private static Path export(Path directory, String users, String messages) throws IOException {
        Files.writeString(directory.resolve("users.json"), users.replace('\'', '"'));
        Files.writeString(
                directory.resolve("channels.json"),
                "[{\"id\":\"C1\",\"name\":\"general\",\"members\":[\"U1\",\"U2\"]}]");
        Files.writeString(
                Files.createDirectories(directory.resolve("general")).resolve("2020-09-13.json"),
                messages.replace('\'', '"'));
        return directory;
    }

    private static String bridged(int second, String name) {
        return "{'ts':'%d.000000','subtype':'bot_message','bot_id':'B1','username':'%s','text':'hi'}"
                .formatted(1_600_000_000 + second, name);
    }

    @Test
    void aRepeatOverAnEarlierVersionFailsOnlyOnAWrongMessage(@TempDir Path directory) throws IOException {
        // Version 0.7.0 stored every message of a bot under its id, with the first name.
        site.importLines(
                "{'type':'user','subject':'B1','display_name':'Cleo'}",
                "{'type':'group','group':'right-general','channel':true}",
                ImportSite.message("right-general", "B1", 1, "'text':'hi'"),
                member("right-general", "U1"),
                "{'type':'group','group':'wrong-general','channel':true}",
                ImportSite.message("wrong-general", "B1", 1, "'text':'hi'"),
                ImportSite.message("wrong-general", "B1", 2, "'text':'hi'"));

        export(directory, "[]", "[" + bridged(1, "Cleo") + "]");
        assertThat(site.importSlack(directory, new SlackExport.Settings(false, "right-", false)))
                .isZero();

        export(directory, "[]", "[" + bridged(1, "Cleo") + "," + bridged(2, "Dirk") + "]");
        assertThatThrownBy(() -> site.importSlack(directory, new SlackExport.Settings(false, "wrong-", false)))
                .hasMessageContaining("its number 2")
                .isInstanceOfSatisfying(
                        CliException.class,
                        failure -> assertThat(failure.hint()).contains("--prefix"));
    }

    @Test
    void aLaterImportCanMakeSlacksAdminsTheAdminsOfTheirChannels(@TempDir Path directory) throws IOException {
        export(
                directory,
                "[{'id':'U1','name':'boss','is_owner':true},{'id':'U2'},{'id':'U3','is_admin':true}]",
                "[" + bridged(1, "Cleo") + "]");
        String members = "/v1/groups/roles-general/members";

        site.importSlack(directory, new SlackExport.Settings(false, "roles-", false));
        assertThat(site.api.get(members).column("members", "role")).containsExactly("member", "member");

        site.importSlack(directory, new SlackExport.Settings(false, "roles-", true));
        assertThat(site.api
                        .as(ImportSite.SHOP.valid("U1"))
                        .get("/v1/groups/roles-general")
                        .text("role"))
                .isEqualTo("admin");
        assertThat(site.api.get(members).column("members", "role")).containsExactlyInAnyOrder("admin", "member");
    }

    @Test
    void strangerCannotJoinAnImportedPublicChannel(@TempDir Path directory) throws IOException {
        export(directory, "[]", "[]");

        site.importSlack(directory, new SlackExport.Settings(false, "open-", false));

        site.api.register("stranger").post("/v1/groups/open-general/join", "").expect(403, "NOT_INVITED");
    }

    @Test
    void guestsStayGuestsAlsoAfterAnImportThatMadeThemMembers(@TempDir Path directory) throws IOException {
        SlackExport.Settings settings = new SlackExport.Settings(false, "guests-", false);
        String join = "/v1/groups/guests-general/join";
        String messages = "[" + bridged(1, "Cleo") + "]";
        // Version 0.8.0 ignored the flags.
        export(directory, "[{'id':'G1'},{'id':'G2'},{'id':'M1'}]", messages);
        site.importSlack(directory, settings);

        export(
                directory,
                "[{'id':'G1','is_restricted':true},{'id':'G2','is_ultra_restricted':true},{'id':'M1','is_restricted':false}]",
                messages);
        site.importSlack(directory, settings);

        site.api.as(ImportSite.SHOP.valid("M1")).post(join, "").expect(204);
        site.api.as(ImportSite.SHOP.valid("G1")).post(join, "").expect(404, "UNKNOWN_NAME");
        site.api.as(ImportSite.SHOP.valid("G2")).post(join, "").expect(404, "UNKNOWN_NAME");

        site.api.put("/v1/issuers/shop/users/G1", "{'role':'member'}").expect(200);
        site.importSlack(directory, settings);
        assertThat(site.api.get("/v1/issuers/shop/users/G1").text("role")).isEqualTo("member");
    }
}
