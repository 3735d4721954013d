package io.peerlink.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UserLinesTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void splitsEachEncodingAtEachLineEnd(Charset charset) throws IOException {
        // In UTF-16, the characters U+010A and U+0D05 contain the bytes of LF and CR.
        String text = "a\r\n\r\nĊഅ\r😀\nlast";

        for (String start : List.of("", "\uFEFF")) {
            assertThat(lines((start + text).getBytes(charset)))
                    .extracting(UserText::content)
                    .containsExactly("a", "", "Ċഅ", "😀", "last");
        }
    }

    @Test
    void aMalformedLineDoesNotAffectTheNext() throws IOException {
        assertThat(lines("Grüße\nplain\n".getBytes(ISO_8859_1)))
                .extracting(line -> line.malformedLine().isPresent())
                .containsExactly(true, false);
    }

    @Test
    void aTruncatedCodeUnitIsMalformed() throws IOException {
        assertThat(lines(new byte[] {'a', 0, '\n', 0, 'b'}))
                .extracting(line -> line.malformedLine().isPresent())
                .containsExactly(false, true);
    }

    @Test
    @Timeout(20)
    void returnsALineWithoutWaitingForTheNextByte() throws IOException {
        try (PipedOutputStream writer = new PipedOutputStream();
                PipedInputStream pipe = new PipedInputStream(writer)) {
            writer.write(new byte[] {'a', '\r'});

            assertThat(new UserLines(pipe).next().map(UserText::content)).contains("a");
        }
    }

    private static List<UserText> lines(byte[] bytes) throws IOException {
        UserLines input = new UserLines(new ByteArrayInputStream(bytes));
        List<UserText> lines = new ArrayList<>();
        for (Optional<UserText> line = input.next(); line.isPresent(); line = input.next()) {
            lines.add(line.orElseThrow());
        }
        return lines;
    }
}
