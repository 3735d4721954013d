package io.peerlink.server.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotStorageTest {
    private static final SnapshotRetentionPolicy TWO = new SnapshotRetentionPolicy() {
        @Override
        public int getNumSnapshotsRetained() {
            return 2;
        }
    };

    private final AtomicLong nanos = new AtomicLong();
    private final SnapshotStorage snapshots = new SnapshotStorage(nanos::get);

    @TempDir
    private Path directory = Path.of("");

    private List<Long> kept() {
        snapshots.cleanupOldSnapshots(TWO);
        snapshots.retireOldCheckpoints(CheckpointFiles::delete);
        return Checkpoint.list(snapshots.directory()).stream()
                .map(checkpoint -> checkpoint.position().index())
                .toList();
    }

    @Test
    void keepsNewestCheckpointsAndThoseInUse() throws IOException {
        try (RaftStorage storage = RaftStorage.newBuilder()
                        .setDirectory(directory.resolve("raft").toFile())
                        .setOption(StartupOption.FORMAT)
                        .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
                        .setStorageFreeSpaceMin(SizeInBytes.valueOf("0"))
                        .build();
                StateMachine state = StateMachine.open(directory.resolve("live"), null)) {
            storage.initialize();
            snapshots.init(storage);
            make(state, 1);
            SnapshotInfo sent = Objects.requireNonNull(snapshots.getLatestSnapshot());
            assertThat(sent.getFiles()).isNotEmpty();
            assertThat(sent)
                    .as("as Ratis logs it")
                    .hasToString("(t:1, i:1) in " + snapshots.directory().resolve("1_1"));
            make(state, 2);
            make(state, 3);
            make(state, 4);
            assertThat(kept()).as("checkpoint 2 is neither recent nor in use").containsExactly(4L, 3L, 1L);

            pass(10);
            assertThat(sent.getFiles())
                    .as("Ratis requests the files for each chunk")
                    .isNotEmpty();
            pass(10);
            assertThat(kept()).containsExactly(4L, 3L, 1L);

            pass(10);
            assertThat(snapshots.newest()).as("for a backup").isPresent();
            make(state, 5);
            make(state, 6);
            assertThat(kept()).as("checkpoint 1 is no longer in use").containsExactly(6L, 5L, 4L);

            pass(20);
            snapshots.retireOldCheckpoints(CheckpointFiles::delete);
            assertThat(Checkpoint.list(snapshots.directory()))
                    .as("checkpoint 4 is deleted without waiting for a new one")
                    .hasSize(2);
        }
    }

    /** Ratis starts each transfer in a new directory, and never deletes those of failed ones. */
    @Test
    void removesLeftoversOfFailedTransfer() throws IOException {
        try (RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(directory.resolve("raft").toFile())
                .setOption(StartupOption.FORMAT)
                .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf("0"))
                .build()) {
            storage.initialize();
            snapshots.init(storage);
            Path broken = Files.createDirectories(snapshots.temporary().resolve("snapshot-1/sm"));
            Path live = Files.createDirectories(snapshots.temporary().resolve("snapshot-2/sm"));
            Files.writeString(broken.resolve("table"), "half");
            List<Path> deleted = new ArrayList<>();
            for (int piece = 0; piece < 5; piece++) {
                Files.writeString(live.resolve("table" + piece), "piece");
                snapshots.retireFailedTransfers(deleted::add);
                pass(20);
            }

            assertThat(deleted).containsExactly(snapshots.temporary().resolve("old-snapshot-1"));
            assertThat(deleted.get(0).resolve("sm/table")).exists();
            assertThat(live).isDirectory();
        }
    }

    private void pass(long seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    private void make(StateMachine state, long index) {
        snapshots.announce(state.checkpoint(snapshots.directory(), new LogPosition(1, index)));
    }
}
