package io.peerlink.server.edge.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.text.KeySpelling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "+1",
                "order 17",
                "❤\ufe0f",
                "1\ufe0f\u20e3",
                "👩🏽\u200d💻",
                "🏳\ufe0f\u200d🌈",
                "🇩🇪",
                "e\u0301",
                "葛\udb40\udd00",
                "\u0645\u06cc\u200c\u0631\u0648\u062f",
                // The flag of Wales, and an emoji that Java 17 does not know.
                "🏴\udb40\udc67\udb40\udc62\udb40\udc77\udb40\udc6c\udb40\udc73\udb40\udc7f",
                "\ud83e\udee8"
            })
    void realKeysAreVisible(String key) {
        assertThat(KeyText.isVisible(key)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " ",
                "\u00a0",
                "\ufe0f",
                "\u200d",
                "\u0301",
                "\u3164",
                "\u2800",
                "\ufeffkey",
                "a\u200db",
                "👍\u200d",
                "👍\u200b",
                "👍\ufe0f\ufe0f",
                "a\u202eb",
                "a\tb",
                "caf\ufffd",
                "👍\udb40\udc61"
            })
    void blankHiddenAndDamagedTextIsNot(String key) {
        assertThat(KeyText.isVisible(key)).isFalse();
    }

    @Test
    void theCanonicalFormIgnoresNormalizationAndSelectorsButNotSkinTones() {
        assertThat(KeySpelling.canonical("e\u0301👍\ufe0f")).isEqualTo("é👍");
        assertThat(KeySpelling.canonical("👍🏽")).isEqualTo("👍🏽");
    }
}
