package io.peerlink.server.edge.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeptContentTypeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            application/json                | (removed)
            application/json                | removed
            application/json                | ``
            application/json                | {'a':1}
            application/json                | [1] x
            application/json                | "a\tb"
            Application/JSON; charset=utf-8 | {"a":
            application/ld+json             | (removed)
            image/png                       | (removed)
            image/png                       | ``
            AUDIO/ogg; codecs=opus          | gelöscht
            video/mp4                       | {}
            """)
    void textThatCannotBeOfTheOldTypeBecomesPlainText(String stored, String text) {
        assertThat(KeptContentType.of(stored, ByteString.copyFromUtf8(text))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            application/json         | {"a":[1,true,null,"b"]}
            application/json         | "(removed)"
            application/json         | 2
            application/x-ndjson     | {} {}
            application/octet-stream | (removed)
            text/markdown            | (removed)
            image/svg+xml            | <svg/>
            audio/x-mpegurl          | song.mp3
            """)
    void otherTextKeepsTheType(String stored, String text) {
        assertThat(KeptContentType.of(stored, ByteString.copyFromUtf8(text))).isEqualTo(stored);
    }

    @Test
    void binaryDataKeepsTheTypeEvenIfItIsValidUtf8() {
        assertThat(KeptContentType.of("audio/L16", ByteString.copyFrom(new byte[8])))
                .isEqualTo("audio/L16");
    }
}
