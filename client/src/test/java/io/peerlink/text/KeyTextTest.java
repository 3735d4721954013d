package io.peerlink.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "+1",
                "❤\ufe0f",
                "1\ufe0f\u20e3",
                "👩🏽\u200d💻",
                "🏳\ufe0f\u200d🌈",
                "🇩🇪",
                "\u0d05\u0d35\u0d28\u0d4d\u200d",
                "葛\udb40\udd00",
                "\u0645\u06cc\u200c\u0631\u0648\u062f",
                // The flag of Wales, and an emoji that Java 17 does not know.
                "🏴\udb40\udc67\udb40\udc62\udb40\udc77\udb40\udc6c\udb40\udc73\udb40\udc7f",
                "\ud83e\udee8"
            })
    void realKeysKeepTheirSpelling(String key) {
        assertThat(KeyText.isValid(key)).isTrue();
        assertThat(KeyText.normalize(key)).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({
        "\ufeffkey,key",
        "a\u200db,ab",
        "a\u202eb,ab",
        "e\u00ad\u0301,é",
        "👍\u200d,👍",
        "👍\u200d\u200b,👍",
        "👍\ufe0f\ufe0f,👍\ufe0f",
        "👍\udb40\udc61,👍",
        "👩\u200d\u200d💻,👩\u200d💻"
    })
    void strayInvisibleCharactersAreRemoved(String typed, String stored) {
        assertThat(KeyText.normalize(typed)).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\ufe0f", "\u200d", "\u3164", "\u2800", ".\u200b"})
    void aKeyThatWouldBecomeInvalidStaysAsTyped(String key) {
        assertThat(KeyText.normalize(key)).isEqualTo(key);
    }

    @Test
    void normalizationDoesNotMakeAKeyTooLong() {
        String doubling = "\u0958".repeat(20);

        assertThat(KeyText.normalize(doubling + "\u200b")).isEqualTo(doubling);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\u00a0", "a\tb", "caf\ufffd", ".."})
    void spacesControlCharactersAndDamagedTextAreInvalid(String key) {
        assertThat(KeyText.isValid(key)).isFalse();
    }
}
