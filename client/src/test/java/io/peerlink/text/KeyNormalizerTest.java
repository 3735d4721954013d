package io.peerlink.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyNormalizerTest {
    @Test
    void theCanonicalFormIgnoresNormalizationAndSelectorsButNotSkinTones() {
        assertThat(KeyNormalizer.canonical("e\u0301👍\ufe0f")).isEqualTo("é👍");
        assertThat(KeyNormalizer.canonical("\u0628\u0651\u064e")).isEqualTo("\u0628\u064e\u0651");
        assertThat(KeyNormalizer.canonical("👍🏽")).isEqualTo("👍🏽");
    }

    /** Java 25 would reorder the marks of the first two keys, and compose the others. */
    @ParameterizedTest
    @ValueSource(strings = {"\u0628\u0899\u064e", "a\u1ac1\u0323", "\ud801\uddd2\u0307", "\ud81b\udd67\ud81b\udd67"})
    void charactersAfterUnicode13StayAsWritten(String key) {
        assertThat(KeyNormalizer.canonical(key)).isEqualTo(key);
    }

    /** Release 0.5.0 hashed the result of the JVM's normalizer. */
    @Test
    @EnabledOnJre(JRE.JAVA_17)
    void everyCharacterIsNormalizedAsByJava17() {
        IntStream different = IntStream.range(0, 0x30000).filter(codePoint -> {
            String one = Character.toString(codePoint);
            // The two marks have the highest and the lowest combining class.
            String text = Normalizer.normalize(one, Normalizer.Form.NFD) + " \u0345" + one + "\u0334";
            return !StableNfc.normalize(text).equals(Normalizer.normalize(text, Normalizer.Form.NFC));
        });

        assertThat(different).isEmpty();
    }
}
