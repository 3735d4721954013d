package io.peerlink.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GradualDeletionTest {
    private static final int PIECE = (int) GradualDeletion.PIECE_BYTES;

    @TempDir
    private Path directory = Path.of("");

    private Path file(String home, int bytes) throws IOException {
        Path parent = Files.createDirectories(directory.resolve(home));
        return Files.write(parent.resolve("1.sst"), new byte[bytes]);
    }

    @Test
    void truncatesLargeFileInStepsWithPauses() throws IOException {
        Path table = file("old", 2 * PIECE + 1);
        List<Long> sizes = new ArrayList<>();

        GradualDeletion.delete(
                directory.resolve("old"), () -> sizes.add(table.toFile().length()));

        assertThat(sizes).containsExactly(PIECE + 1L, 1L, 0L);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void deletesSmallFilesWithoutPause() throws IOException {
        file("old", PIECE);

        GradualDeletion.delete(directory.resolve("old"), () -> fail("a pause"));

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void doesNotTruncateHardLinkedFile() throws IOException {
        Path live = Files.createLink(directory.resolve("live.sst"), file("old", 2 * PIECE));

        try (GradualDeletion deletion = new GradualDeletion()) {
            deletion.begin(directory.resolve("old"));
            await().until(() -> Files.notExists(directory.resolve("old")));
        }

        assertThat(live).hasSize(2 * PIECE);
    }
}
