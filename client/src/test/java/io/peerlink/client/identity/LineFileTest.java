package io.peerlink.client.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LineFileTest {
    @Test
    void writesSucceedOnAnInterruptedThread(@TempDir Path directory) {
        LineFile file = new LineFile(directory.resolve("list"), "lines", 1_000);

        List<String> read = file.locked(() -> {
            Thread.currentThread().interrupt();
            file.replace(List.of("one"));
            file.append("two", true);
            return file.lines(0, file.extent().bytes());
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(read).containsExactly("one", "two");
        assertThat(file.lines()).containsExactly("one", "two");
    }
}
