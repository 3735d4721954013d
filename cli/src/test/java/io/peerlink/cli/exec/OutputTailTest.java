package io.peerlink.cli.exec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class OutputTailTest {
    @Test
    void keepsTheLastBytesAndReportsALoss() throws IOException {
        OutputTail tail = new OutputTail(4);
        tail.write("ab".getBytes(UTF_8));
        tail.write("cd".getBytes(UTF_8));
        assertThat(tail.isTruncated()).isFalse();

        tail.write('e');
        assertThat(tail.bytes()).asString(UTF_8).isEqualTo("bcde");
        assertThat(tail.isTruncated()).isTrue();

        tail.write("0123456789".getBytes(UTF_8), 1, 7);
        assertThat(tail.bytes()).asString(UTF_8).isEqualTo("4567");
    }
}
