package io.peerlink.server.edge.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EmojiTest {
    private static String text(String codePoints) {
        return Stream.of(codePoints.split(" "))
                .map(hex -> Character.toString(Integer.parseInt(hex, 16)))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1f44d",
                "1f44d 1f3fd",
                "2764",
                "2764 fe0f",
                "31 fe0f 20e3",
                "1f1e9 1f1ea",
                "1f197",
                "1fae9",
                "1f469 1f3fb 200d 2764 fe0f 200d 1f48b 200d 1f468 1f3ff",
                "1f3f4 e0067 e0062 e0073 e0063 e0074 e007f"
            })
    void acceptsOneEmoji(String codePoints) {
        assertThat(Emoji.isOne(text(codePoints))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "31",
                "6f 6b",
                "1f44d 1f44d",
                "1f44d 31",
                "31 20e3 32 20e3",
                "1f1e8 1f1e6 1f1f1 1f1f1",
                "1f170 200d 1f171",
                "1f44d 200d",
                "1f3f4 e0068 e0069 e007f",
                "1f44d fe0f fe0f",
                "1f600 200d 1f600 200d 1f600 200d 1f600 200d 1f600"
            })
    void refusesWhatCanSpellText(String codePoints) {
        assertThat(Emoji.isOne(text(codePoints))).isFalse();
    }
}
