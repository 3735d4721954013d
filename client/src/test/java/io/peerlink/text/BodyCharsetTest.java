package io.peerlink.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BodyCharsetTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text/plain                                      | 61c3bc       | aü
            text/plain; charset=ISO-8859-1                  | 61fc         | aü
            text/plain;CHARSET="latin1"; format=flowed      | 61fc         | aü
            text/csv; name="x;charset=koi8-r"; charset=utf8 | 61c3bc       | aü
            text/plain; charset=windows-1252                | 80           | €
            text/plain; charset=Shift_JIS                   | 93fa967b     | 日本
            text/plain; charset=utf-16                      | fffe6100fc00 | aü
            text/plain; charset=utf-16                      | feff006100fc | aü
            text/plain; charset=utf-16                      | 6100fc00     | aü
            text/plain; charset=utf-16                      | 006100fc     | aü
            """)
    void decodesByTheDeclaredCharset(String contentType, String hex, String text) {
        byte[] body = HexFormat.of().parseHex(hex);

        assertThat(BodyCharset.isSupported(contentType)).isTrue();
        assertThat(BodyCharset.decode(contentType, body)).isEqualTo(text);
        assertThat(BodyCharset.decodeStrictly(contentType, body)).contains(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"klingon", "utf-7", "ibm037", "", "a/b"})
    void anUnknownCharsetIsUnsupportedAndAStoredOneReadsAsUtf8(String charset) {
        String contentType = "text/plain; charset=" + charset;

        assertThat(BodyCharset.isSupported(contentType)).isFalse();
        assertThat(BodyCharset.decode(contentType, new byte[] {'a'})).isEqualTo("a");
    }

    @Test
    void binaryCharsetIsSupportedButDoesNotDecodeAsText() {
        assertThat(BodyCharset.isSupported("image/png; charset=binary")).isTrue();
        assertThat(BodyCharset.decodeStrictly("image/png; charset=binary", new byte[] {(byte) 0x89}))
                .isEmpty();
    }
}
