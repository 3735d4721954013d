package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FileFollowStoreTest {
    private final Path file;

    FileFollowStoreTest(@TempDir Path directory) {
        file = directory.resolve("state");
    }

    @Test
    void keepsTheLatestValuesInABoundedFile() throws IOException {
        try (FileFollowStore store = FileFollowStore.open(file)) {
            IntStream.range(0, 5_000).forEach(write -> store.put("room-" + write % 2, write + " a b"));
            assertThat(Files.readAllLines(file)).hasSizeLessThan(1_100);
        }
        try (FileFollowStore store = FileFollowStore.open(file)) {
            assertThat(store.keys()).containsExactly("room-0", "room-1");
            assertThat(store.get("room-1")).contains("4999 a b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a 22", "a 2\0\0\0\n~feed later;\n"})
    void dropsEverythingFromADamagedLineOn(String tail) throws IOException {
        Files.writeString(file, "peerlink follow 1\na 1;\n" + tail);

        try (FileFollowStore store = FileFollowStore.open(file)) {
            store.put("b", "1");
        }

        assertThat(file).hasContent("peerlink follow 1\na 1;\nb 1;");
    }

    @Test
    void refusesAFileOfAnotherKindOrInUse() throws IOException {
        try (FileFollowStore store = FileFollowStore.open(file)) {
            assertThatThrownBy(() -> FileFollowStore.open(file)).hasMessageContaining("another follower is using it");
            store.put("a", "1");
        }
        Files.writeString(file, "{\"type\":\"user\"}");

        assertThatThrownBy(() -> FileFollowStore.open(file)).hasMessageContaining("not the state of a follower");
        assertThat(file).hasContent("{\"type\":\"user\"}");
    }
}
