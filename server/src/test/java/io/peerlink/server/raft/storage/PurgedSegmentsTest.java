package io.peerlink.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PurgedSegmentsTest {
    @TempDir
    private Path directory = Path.of("");

    private Path log = Path.of("");
    private Path parent = Path.of("");

    @BeforeEach
    void makeALog() throws IOException {
        log = Files.createDirectory(directory.resolve("current"));
        parent = Files.createDirectory(directory.resolve("tmp"));
        for (String name : List.of("log_0-99", "log_100-199", "log_200-299", "log_inprogress_300", "raft-meta")) {
            Files.writeString(log.resolve(name), name);
        }
    }

    private List<Path> released(PurgedSegments purged) {
        List<Path> released = new ArrayList<>();
        purged.release(released::add);
        return released;
    }

    @Test
    void linksAreReleasedOnlyAfterPurge() throws IOException {
        PurgedSegments purged = new PurgedSegments(new StoredLog(log));

        purged.hold(250, parent);
        Files.delete(log.resolve("log_0-99"));
        assertThat(released(purged)).isEmpty();
        Files.delete(log.resolve("log_100-199"));

        List<Path> released = released(purged);
        assertThat(released).hasSize(1);
        assertThat(released.get(0))
                .isDirectoryContaining("glob:**/log_0-99")
                .isDirectoryContaining("glob:**/log_100-199");
        assertThat(released.get(0).toFile().list()).hasSize(2);
        assertThat(released(purged)).isEmpty();
    }

    @Test
    void consecutiveHoldsShareOneDirectory() throws IOException {
        PurgedSegments purged = new PurgedSegments(new StoredLog(log));

        purged.hold(150, parent);
        purged.hold(250, parent);
        Files.delete(log.resolve("log_0-99"));
        Files.delete(log.resolve("log_100-199"));

        assertThat(released(purged))
                .singleElement()
                .satisfies(place ->
                        assertThat(place.toFile().list()).containsExactlyInAnyOrder("log_0-99", "log_100-199"));
    }

    @Test
    void createsNoDirectoryIfNothingIsPurged() {
        PurgedSegments purged = new PurgedSegments(new StoredLog(log));

        purged.hold(-1, parent);

        assertThat(parent).isEmptyDirectory();
        assertThat(released(purged)).isEmpty();
    }
}
