package io.peerlink.cli.command.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.OutgoingMessage;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MessageBodyTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            empty                    | ''           |                  | text/plain; charset=utf-8 | ''
            terminal colours         | 1b5b306d0d0a |                  | text/plain; charset=utf-8 | 1b5b306d0d0a
            UTF-8 with a BOM         | efbbbfc3bc   |                  | text/plain; charset=utf-8 | c3bc
            valid UTF-8 with NUL     | 616200       |                  | application/octet-stream  | 616200
            16-bit numbers           | 41004200     |                  | application/octet-stream  | 41004200
            binary that starts FF FE | fffe01000200 |                  | application/octet-stream  | fffe01000200
            a type without a charset | fffe4100     | application/json | application/json          | fffe4100
            a type that says UTF-8   | fffe4100     | a/b;charset=utf-8 | a/b;charset=utf-8        | 41
            """)
    void onlyTextIsConverted(String what, String given, @Nullable String givenType, String type, String body) {
        OutgoingMessage message = MessageBody.ofBytes("bob", HexFormat.of().parseHex(given), "file", givenType);

        assertThat(message.contentType()).as(what).isEqualTo(type);
        assertThat(message.body()).as(what).isEqualTo(HexFormat.of().parseHex(body));
    }

    @Test
    void bytesThatContradictTheGivenCharsetAreRefused() {
        assertThatThrownBy(
                        () -> MessageBody.ofBytes("bob", HexFormat.of().parseHex("47fc"), "file", OutgoingMessage.TEXT))
                .hasMessageStartingWith("file: line 1 is not valid UTF-8");
    }

    @Test
    void textArgumentsAreEncodedInTheDeclaredCharset() {
        String latin1 = "text/plain; charset=ISO-8859-1";

        assertThat(MessageBody.ofArguments("bob", "G\u00fc", latin1).body())
                .isEqualTo(HexFormat.of().parseHex("47fc"));
        assertThatThrownBy(() -> MessageBody.ofArguments("bob", "\u20ac", latin1))
                .hasMessageContaining("cannot be encoded");
        assertThatThrownBy(() -> MessageBody.ofBytes("bob", new byte[1], "file", "text/plain; charset=klingon"))
                .hasMessageContaining("unknown charset");
    }
}
