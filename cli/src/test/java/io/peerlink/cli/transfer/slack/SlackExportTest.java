package io.peerlink.cli.transfer.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.cli.transfer.file.ImportFile;
import io.peerlink.cli.transfer.file.Progress;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.fellbaum.jemoji.Emoji;
import net.fellbaum.jemoji.EmojiManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the conversion of Slack's export. In the files and lines, single quotes stand for double quotes. */
final class SlackExportTest {
    private final List<String> notes = new ArrayList<>();
    private final Progress progress = new Progress(notes::add, Duration.ofHours(1));
    private final Map<String, String> files = new TreeMap<>(
            Map.of(
                    "users.json", """
            [{'id':'U1','name':'ann','profile':{'display_name':'','real_name':'Ann Lee','email':'ann@example.com'}},
             {'id':'U2','name':'bob','deleted':true,'profile':{}}]""",
                    "channels.json", "[{'id':'C1','name':'general','members':['U1','U2'],'pins':[{'id':'1'}]}]",
                    "groups.json", "[{'id':'G1','name':'b\u00fcro','is_archived':true,'members':['U1']}]",
                    "dms.json", "[{'id':'D1','members':['U1','U2']}]",
                    "general/2020-09-13.json", """
            [{'ts':'1600000000.000100','subtype':'channel_join','user':'U1','text':'joined'},
             {'ts':'1600000001.000100','subtype':'bot_message','bot_id':'B1','username':'Polls','text':'','attachments':[{'title':'Lunch?'}],
              'thread_ts':'1600000001.000100','reactions':[{'name':'+1','users':['U1'],'count':3},{'name':'ours','users':['U2'],'count':1}]}]""",
                    "general/2020-09-14.json", """
            [{'ts':'1600090000.000200','user':'U2','text':'<@U1> and <@U9>','thread_ts':'1600000001.000100','edited':{'ts':'1600090001.000000'}},
             {'ts':'1600090000.000200','user':'U2','text':'again','subtype':'thread_broadcast'},
             {'ts':'soon','user':'U2','text':'x'},
             {'ts':'1600090002.000000','user':'USLACKBOT','subtype':'tombstone','text':'This message was deleted.',
              'reactions':[{'name':'+1','users':['U1'],'count':1}]}]""",
                    "D1/2020-09-13.json",
                            "[{'ts':'1600000005.000000','bot_id':'B1','text':'app'},{'ts':'1600000006.000000','user':'U1','files':[{'name':'a.png'}]}]"));

    @TempDir
    private Path directory;

    private Path folder() throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = directory.resolve("export").resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue().replace('\'', '"'));
        }
        return directory.resolve("export");
    }

    /** Packs the files as the macOS Finder does: in a folder, and with decomposed accents. */
    private Path zip() throws IOException {
        return zip(StandardCharsets.UTF_8);
    }

    private Path zip(Charset names) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(directory.resolve("export.zip")), names)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry("__MACOSX/Our export/._" + file.getKey()));
                zip.putNextEntry(new ZipEntry("Our export/" + file.getKey()));
                zip.write(file.getValue().replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        }
        return directory.resolve("export.zip");
    }

    private List<String> convert(Path path, boolean byEmail) throws IOException {
        List<String> lines = new ArrayList<>();
        try (SlackExport export = new SlackExport(path, new SlackExport.Settings(byEmail, "s-", false))) {
            export.convert(progress, (line, number) -> lines.add(line.replace('"', '\'')));
        }
        return lines;
    }

    @Test
    void convertsEveryKindOfConversationAndReportsTheRest() throws IOException {
        assertThat(convert(folder(), false))
                .containsExactly(
                        "{'type':'user','subject':'U1','display_name':'Ann Lee'}",
                        "{'type':'user','subject':'U2','display_name':'bob','suspended':true}",
                        "{'type':'group','group':'s-general','title':'general','channel':true,'private':false,'announcements':false}",
                        "{'type':'member','group':'s-general','user':'U1'}",
                        "{'type':'member','group':'s-general','user':'U2'}",
                        "{'type':'user','subject':'B1 as Polls','display_name':'Polls','listed':false,'role':'guest','description':'Posted in Slack through an app'}",
                        "{'type':'message','group':'s-general','id':'1600000001.000100','sender':'B1 as Polls','sent_at':'2020-09-13T12:26:41.000100Z','text':'Lunch?'}",
                        "{'type':'reaction','group':'s-general','message':'1600000001.000100','user':'U1','key':'👍'}",
                        "{'type':'reaction','group':'s-general','message':'1600000001.000100','user':'U2','key':':ours:'}",
                        "{'type':'message','group':'s-general','id':'1600090000.000200','sender':'U2','sent_at':'2020-09-14T13:26:40.000200Z',"
                                + "'thread':'1600000001.000100','text':'@Ann Lee and @U9','mentions':['U1'],'edited_at':'2020-09-14T13:26:41Z'}",
                        "{'type':'user','subject':'USLACKBOT','display_name':'Slackbot','listed':false,'role':'guest'}",
                        "{'type':'message','group':'s-general','id':'1600090002.000000','sender':'USLACKBOT','sent_at':'2020-09-14T13:26:42Z','retracted':true}",
                        "{'type':'group','group':'s-g1','title':'büro','channel':true,'private':true,'announcements':true}",
                        "{'type':'member','group':'s-g1','user':'U1'}",
                        "{'type':'group','group':'s-d1','pair':true}",
                        "{'type':'member','group':'s-d1','user':'U1'}",
                        "{'type':'member','group':'s-d1','user':'U2'}",
                        "{'type':'user','subject':'slack-apps','back_end':true}",
                        "{'type':'message','group':'s-d1','id':'1600000005.000000','sender':'slack-apps','sent_at':'2020-09-13T12:26:45Z','text':'app'}",
                        "{'type':'message','group':'s-d1','id':'1600000006.000000','sender':'U1','sent_at':'2020-09-13T12:26:46Z','text':'[a.png]'}");
        assertThat(notes)
                .containsExactly(
                        "left out: files: 1; messages without a valid time: 1; notices, for example of joins: 1; pins: 1;"
                                + " reactions to notices and deleted messages: 1; reactions without a listed user or a usable name: 2;"
                                + " second records of a message, with another text or author: 1");
    }

    @Test
    void readsARepackedZipFileAndTakesEmailAddressesAsSubjects() throws IOException {
        files.put("bu\u0308ro/2020-09-13.json", "[{'ts':'1600000007.000000','user':'U1','text':'hi'}]");

        assertThat(convert(zip(), true))
                .contains(
                        "{'type':'member','group':'s-d1','user':'ann@example.com'}",
                        "{'type':'member','group':'s-d1','user':'U2'}")
                .anyMatch(line -> line.contains("'group':'s-g1','id':'1600000007.000000','sender':'ann@example.com'"));
        try (ImportFile file = new ImportFile(progress);
                SlackExport export = new SlackExport(zip(), new SlackExport.Settings(true, "", false))) {
            file.read(export);
            assertThat(file.counts()).isEqualTo(new ImportFile.Counts(4, 0, 3, 0, 5, 6, 2));
        }
    }

    @Test
    void anErrorNamesItsFile() throws IOException {
        files.put("general/2020-09-15.json", "[{'ts':'1600190000.000000','user':'U 1 ','text':'x'}]");
        try (ImportFile file = new ImportFile(progress);
                SlackExport export = new SlackExport(folder(), new SlackExport.Settings(false, "", false))) {
            assertThatThrownBy(() -> file.read(export)).hasMessageStartingWith("general/2020-09-15.json: ");
        }

        files.put("general/2020-09-15.json", "[{'ts':'1600190000.000000',");
        assertThatThrownBy(() -> convert(folder(), false))
                .hasMessage("cannot read general/2020-09-15.json: the JSON array is cut short");
        assertThatThrownBy(() -> convert(directory.resolve("export/general"), false))
                .hasMessageContaining("no users.json");
        assertThatThrownBy(() -> convert(directory.resolve("export/users.json"), false))
                .hasMessageContaining("cannot read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n", "\0\0\0\0"})
    void aDayFileWithoutJsonIsAnError(String content) {
        files.put("general/2020-09-15.json", content);

        assertThatThrownBy(() -> convert(folder(), false))
                .hasMessageStartingWith("cannot read general/2020-09-15.json: ");
        assertThatThrownBy(() -> convert(zip(), false)).hasMessageContaining("general/2020-09-15.json: ");
    }

    @Test
    void aDamagedZipFileIsAnError() throws IOException {
        Path archive = directory.resolve("damaged.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            zip.putNextEntry(new ZipEntry("users.json"));
            zip.write("[{\"id\":\"U1\",\"name\":\"ann\"}]".getBytes(StandardCharsets.UTF_8));
        }
        Files.writeString(
                archive,
                Files.readString(archive, StandardCharsets.ISO_8859_1).replace("ann", "bob"),
                StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> convert(archive, false)).hasMessageContaining("checksum");
    }

    @ParameterizedTest
    @CsvSource({"IBM437, büro", "IBM850, ação", "IBM866, офис", "windows-31j, 雑談"})
    void aFolderIsFoundInTheCodePageOfAnyWindows(String codePage, String name) throws IOException {
        files.put("groups.json", "[{'id':'G1','name':'" + name + "'}]");
        files.put(name + "/2020-09-13.json", "[{'ts':'1600000007.000000','user':'U1','text':'hi'}]");

        assertThat(convert(zip(Charset.forName(codePage)), false))
                .anyMatch(line -> line.contains("'group':'s-g1','id':"));
    }

    @Test
    void aFileThatIsNotReadIsNamed() throws IOException {
        files.put("general/2020-09-15 (1).json", "[{'ts':'1600190000.000000','user':'U1','text':'x'}]");
        files.put("lists.json", "[\n]");
        files.put("old/2020-09-15.json", "[{");
        convert(folder(), false);

        assertThat(notes)
                .hasSize(3)
                .startsWith(
                        "left out: the folder old with 0 messages and 1 unreadable file, because no list of conversations names it",
                        "left out: the file general/2020-09-15 (1).json");
    }

    @Test
    void aFolderThatTwoConversationsClaimIsAnError() {
        files.put("groups.json", "[{'id':'G1','name':'general'}]");

        assertThatThrownBy(() -> convert(folder(), false)).hasMessageContaining("C1 and G1 both claim the folder");
    }

    private static String plain(String slack, Optional<Set<String>> shownEmoji) {
        return new SlackText(id -> Optional.empty(), id -> Optional.empty()).plain(slack, shownEmoji);
    }

    @Test
    void everySlackNameOfTheLibraryGivesItsEmoji() {
        for (Emoji emoji : EmojiManager.getAllEmojis()) {
            emoji.getSlackAliases()
                    .forEach(alias -> assertThat(plain("a" + alias, Optional.empty()))
                            .as(alias)
                            .isEqualTo("a" + emoji.getEmoji()));
        }
    }

    @Test
    void richTextDecidesWhetherANameInAWordIsAnEmoji() {
        assertThat(plain("ok:x:ok user:email:7", Optional.of(Set.of("x")))).isEqualTo("ok❌ok user:email:7");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "a &lt;b&gt; &amp;lt; <#C1|general> <!here>           ~ a <b> &lt; #general @here",
                "<https://example.com/?a=1&amp;b=2> <https://example.com|Home> ~ https://example.com/?a=1&b=2 Home (https://example.com)",
                "<mailto:a@example.com|a@example.com> <!subteam^S1|@ops> ~ a@example.com @ops",
                ":+1::skin-tone-3: :umbrella: so:this:smile: aa:ab:cd    ~ 👍🏼 ☂️ so:this😄 aa:ab:cd",
                ":smile::+1::skin-tone-2: `:smile:` 10:100:3 :ours:    ~ 😄👍🏻 `:smile:` 10:100:3 :ours:"
            })
    void textBecomesPlain(String slack, String plain) {
        assertThat(plain(slack, Optional.empty())).isEqualTo(plain);
    }

    @Test
    void keepsATopicOrElseThePurposeAndReportsTheRest() throws IOException {
        files.put("channels.json", """
                [{'id':'C1','name':'general','topic':{'value':'Ask <@U1>\\n&amp; wait'},'purpose':{'value':'Everything'}},
                 {'id':'C2','name':'long','topic':{'value':''},'purpose':{'value':'%s'}}]""".formatted("x".repeat(251)));

        assertThat(convert(folder(), false))
                .anyMatch(line -> line.contains("'title':'general','topic':'Ask @Ann Lee & wait',"))
                .anyMatch(line -> line.contains("'title':'long','topic':'" + "x".repeat(250) + "',"));
        assertThat(notes)
                .singleElement()
                .asString()
                .contains("ends of topics above 250 characters: 1", "purposes of channels that have a topic: 1");
    }
}
