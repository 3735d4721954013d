package io.peerlink.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

final class ThemeTest {
    /** Router text appears in disconnect reasons and in the prompt. */
    @Test
    void textFromARouterIsNeutralised() {
        String evil = "gone\u001b]0;title\u0007\nforged";

        assertThat(new Theme(Ansi.OFF).style("bold", evil)).isEqualTo("gone␛]0;title␇␊forged");
        assertThat(new Theme(Ansi.ON).style("bold", evil)).contains("gone␛]0;title␇␊forged");
    }
}
