package io.peerlink.server.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
    @TempDir
    private Path directory;

    private DataDirectory open() {
        return DataDirectory.open(directory, "acme", "n1", false);
    }

    @Test
    void aDirectoryIdThatCouldNotBeWrittenIsWrittenLater(@TempDir Path volume) throws IOException {
        DataDirectory data = DataDirectory.open(volume, "c", "n1", false);
        Path obstacle = Files.createDirectories(volume.resolve("known-routers.properties.tmp/obstacle"));
        assertThatThrownBy(() -> data.recordDirectoryId("n2", "disk")).isInstanceOf(UncheckedIOException.class);
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        data.recordDirectoryId("n2", "disk");
        assertThat(DataDirectory.open(volume, "c", "n1", false).directoryIdOf("n2"))
                .contains("disk");
    }

    @Test
    void keepsIncarnationAcrossRestarts() {
        DataDirectory first = open();
        assertThat(first.isFresh()).isTrue();
        first.claim();
        DataDirectory second = open();
        assertThat(second.isFresh()).as("until there is a log").isTrue();
        assertThat(second.owner()).isEqualTo(first.owner());
    }

    @Test
    void remembersJoinAcrossRestarts() {
        DataDirectory.open(directory, "acme", "n1", true).claim();
        assertThat(open().owner().joined()).isTrue();
    }

    /** This happens if a router was first started without --join while the others were unreachable. */
    @Test
    void refusesJoinIfDirectoryWasInitializedWithoutIt() {
        open().claim();
        assertThatThrownBy(() -> DataDirectory.open(directory, "acme", "n1", true))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("was not initialized with --join");
    }

    @Test
    void refusesTheDataOfAnotherRouterOrCluster() {
        open().claim();
        assertThatThrownBy(() -> DataDirectory.open(directory, "acme", "n2", false))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("router n1 of cluster acme");
        assertThatThrownBy(() -> DataDirectory.open(directory, "other", "n1", false))
                .isInstanceOf(StartRefusedException.class);
    }

    @Test
    void detectsLostLog() {
        DataDirectory data = open();
        data.claim();
        // A crash before the log is created is harmless.
        assertThat(open().owner()).isEqualTo(data.owner());
        data.markUsed();
        assertThatThrownBy(this::open)
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("is missing from");
    }

    @Test
    void refusesDirectoryMarkedAsDiverged() {
        DataDirectory data = open();
        data.claim();
        data.markDiverged("after entry 7 this router's state does not match any majority");
        assertThatThrownBy(this::open).isInstanceOfSatisfying(StartRefusedException.class, refusal -> {
            assertThat(refusal).hasMessage("after entry 7 this router's state does not match any majority");
            assertThat(refusal.hint()).contains("cluster help replace");
            assertThat(refusal.exitStatus())
                    .as("the same status as on detection")
                    .isEqualTo(73);
        });
    }

    @Test
    void acceptsExistingLogWithoutIdentityFile() throws Exception {
        Path current = directory.resolve("raft").resolve("group").resolve("current");
        Files.createDirectories(current);
        Files.writeString(current.resolve("raft-meta"), "term=1");
        assertThat(open().isFresh()).isFalse();
    }

    /** Uses symbolic link loops, because permissions do not stop root. */
    @Test
    void unreadableFileIsNotTreatedAsMissing() throws Exception {
        Path group = Files.createDirectories(directory.resolve("raft").resolve("group"));
        Path log = Files.createSymbolicLink(group.resolve("current"), Path.of("current"));
        assertThatThrownBy(this::open).isInstanceOf(UncheckedIOException.class).hasMessageContaining(log.toString());
        Files.delete(log);

        Path owner = Files.createSymbolicLink(directory.resolve("router.properties"), Path.of("router.properties"));
        assertThatThrownBy(this::open).isInstanceOf(UncheckedIOException.class).hasMessageContaining(owner.toString());
    }

    @Test
    void remembersTheIncarnationsOfOthers() {
        assertThat(open().recordDirectoryId("n2", "first")).isTrue();
        DataDirectory later = open();
        assertThat(later.directoryIdOf("n2")).contains("first");
        assertThat(later.recordDirectoryId("n2", "first")).isTrue();
        assertThat(later.recordDirectoryId("n2", "second")).isFalse();
        assertThat(open().directoryIdOf("n2")).contains("first");
    }
}
