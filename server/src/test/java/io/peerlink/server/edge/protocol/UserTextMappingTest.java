package io.peerlink.server.edge.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Search terms and failure reasons, which can be any text. */
final class UserTextMappingTest {
    @ParameterizedTest
    @CsvSource({
        "Zoë Müller, zoe mu",
        "Straße, STRASS",
        "Οδυσσέας, οδυς",
        "ＴＯＫＹＯ, tok",
        "İpek, ip",
        "Алёна, АЛЕ",
        "김민준, 김ㅁ",
        "王小明, 王"
    })
    void prefixSearchIgnoresCaseAccentsAndWidth(String displayName, String typed) {
        assertThat(ProfileMapper.searchPrefix(displayName)).startsWith(ProfileMapper.searchPrefix(typed));
    }

    @Test
    void aNameWithAnIgnorableCharacterHasTermsWithAndWithoutIt() {
        assertThat(ProfileMapper.terms("ann", "Ann Ober\u00admeier"))
                .contains("ann obermeier", "obermeier", "ann ober\u00admeier", "ober\u00admeier");
    }

    @Test
    void reasonIsSanitizedAndTruncatedAtCharacterBoundary() {
        assertThat(FailureMapper.reason("a\u001b[31m\nb\n")).isEqualTo("a [31m b");
        assertThat(FailureMapper.reason("x" + "😀".repeat(1_000))).isEqualTo("x" + "😀".repeat(124));
    }
}
