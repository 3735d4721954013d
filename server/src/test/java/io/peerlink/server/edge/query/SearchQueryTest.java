package io.peerlink.server.edge.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.peerlink.server.edge.protocol.RouterException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SearchQueryTest {
    private static boolean finds(String query, String text) {
        return SearchQuery.parse(query, "").matches("alice", "", ByteString.copyFromUtf8(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backup          | The BACKUP.tar failed   | backups
            backup*         | two backups             | nobackup
            disk full       | full disk               | disk empty
            "disk full"     | Disk: full!             | full disk
            “disk full”     | disk full               | full disk
            "disk fu*"      | disk full               | disks full
            "disk fu"*      | disk full               | disks full
            "disk full      | disk full               | full disk
            a - b           | b a                     | a
            read_csv        | pd.read_csv(path)       | csv read
            DataFrames.jl   | use dataframes.jl       | DataFrames
            muller          | Herr Müller             | Mueller
            STRASSE         | Straße                  | Strase
            lodz            | Łódź                    | lod
            οδοσ            | ΟΔΌΣ οδός               | οδο
            abc1            | ＡＢＣ１                | abc 1
            データ          | ﾃﾞｰﾀベース              | テータ
            किताब           | यह किताब है             | कातिब
            한국*           | 한국어                  | 대한국
            """)
    void aQueryFindsOneTextAndNotTheOther(String query, String found, String other) {
        assertThat(finds(query, found)).isTrue();
        assertThat(finds(query, other)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0xAD, 0x34F, 0x61C, 0x180B, 0x200B, 0x200C, 0x200D, 0x200F, 0x2060, 0x3164, 0xFEFF, 0xE0041})
    void anIgnorableCharacterDoesNotSplitAWord(int ignorable) {
        String word = "Miet" + Character.toString(ignorable) + "vertrag";

        assertThat(finds("mietvertrag", "der " + word)).isTrue();
        assertThat(finds(word, "der Mietvertrag")).isTrue();
        assertThat(finds("vertrag", word)).isFalse();
        assertThat(finds("miet*" + Character.toString(ignorable), word)).isTrue();
    }

    @Test
    void aChineseWordIsFoundInsideASentence() {
        assertThat(finds("上海", "我在上海工作")).isTrue();
        assertThat(finds("java", "我用Java写")).isTrue();
        assertThat(finds("上海", "我在海上工作")).isFalse();
    }

    @Test
    void aPartOfAPathOrAUrlIsFound() {
        assertThat(finds("views", "see server/lib/views.py")).isTrue();
        assertThat(finds("lib/views.py", "https://example.org/server/lib/views.py#L3"))
                .isTrue();
    }

    @Test
    void aCommonWordIsNeverDropped() {
        assertThat(finds("the who", "who is there")).isFalse();
        assertThat(finds("\"to be or not to be\"", "To be, or not to be")).isTrue();
    }

    @Test
    void onlyTextOfTheWantedSenderMatches() {
        SearchQuery query = SearchQuery.parse("word", "alice");
        ByteString word = ByteString.copyFromUtf8("word");

        assertThat(query.matches("bob", "", word)).isFalse();
        for (String type : new String[] {"text/markdown; stream=open", "application/json", "Application/LD+JSON"}) {
            assertThat(query.matches("alice", type, word)).as(type).isTrue();
        }
        for (String type : new String[] {"application/peerlink-e2ee", "image/svg+xml", "text/plain; charset=binary"}) {
            assertThat(query.matches("alice", type, word)).as(type).isFalse();
        }
        assertThat(query.matches("alice", "", ByteString.copyFrom("word ÿ", StandardCharsets.ISO_8859_1)))
                .isFalse();
        assertThat(query.matches(
                        "alice",
                        "text/plain; charset=utf-16le",
                        ByteString.copyFrom("word", StandardCharsets.UTF_16LE)))
                .isTrue();
    }

    @Test
    void theFastPathAgreesWithTheGeneralOne() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] text = new byte[random.nextInt(12)];
            for (int j = 0; j < text.length; j++) {
                text[j] = (byte) random.nextInt(128);
            }
            assertThat(SearchWords.ofAscii(text)).contains(SearchWords.of(new String(text, StandardCharsets.US_ASCII)));
        }
    }

    @Test
    void aBadQueryNamesItsCause() {
        assertRefused("", "no letter or digit");
        assertRefused("* \"\" 🙂", "no letter or digit");
        assertRefused("x".repeat(257), "longer than 256");
        assertRefused("a b c d e f g h i j k l m n o p q", "17 terms");
        assertThat(finds("𠀀".repeat(256), "𠀀".repeat(256))).isTrue();
    }

    private static void assertRefused(String query, String cause) {
        assertThatThrownBy(() -> SearchQuery.parse(query, ""))
                .isInstanceOf(RouterException.class)
                .hasMessageContaining(cause);
    }
}
