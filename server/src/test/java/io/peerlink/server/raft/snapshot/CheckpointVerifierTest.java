package io.peerlink.server.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.log.v1.Batch;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckpointVerifierTest {
    private final List<String> halts = new CopyOnWriteArrayList<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final CompletableFuture<Void> background = new CompletableFuture<>();
    private final StateMachine machine;
    private final Path checkpoints;
    private final Checkpoint checkpoint;
    private final Path table;
    private final CheckpointVerifier verifier;

    CheckpointVerifierTest(@TempDir Path directory) {
        machine = StateMachine.open(directory.resolve("live"), null);
        checkpoints = directory.resolve("sm");
        checkpoint = checkpointAt(1);
        table = checkpoint.directory().resolve(checkpoint.tables().get(0).name());
        thread.execute(background::join);
        verifier =
                new CheckpointVerifier(directory, (fault, reason, cause) -> halts.add(fault + " " + reason), 0, thread);
    }

    @AfterEach
    void close() {
        background.complete(null);
        verifier.close();
        machine.close();
    }

    @Test
    void damageHaltsTheRouterAndRefusesEveryStartUntilItIsRepaired() throws IOException {
        flipABit();
        verifier.verifyAtStart(checkpoint);
        finishBackground();
        assertThat(halts)
                .singleElement()
                .asString()
                .startsWith("DAMAGED " + table)
                .contains("cluster replace");

        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> verifier.verifyAtStart(checkpoint)).hasMessageContaining(table + " is damaged");
        }
        flipABit();
        verifier.verifyAtStart(checkpoint);
        assertThat(checkpoints.resolveSibling("verify-at-start")).doesNotExist();
    }

    @Test
    void aTruncatedFileRefusesTheStart() throws IOException {
        Files.write(table, new byte[1]);
        assertThatThrownBy(() -> verifier.verifyAtStart(checkpoint)).hasMessageContaining("1 bytes instead of");
    }

    @Test
    void damageIsFoundAfterItsCheckpointWasRetired() throws IOException {
        verifier.verifyAtStart(checkpoint);
        // A real checkpoint might lack the file, because RocksDB compacts in the background.
        Path copy = checkpoint.linkTo(checkpoints.resolveSibling("staging")).directory();
        Checkpoint newer = new Checkpoint(copy, new LogPosition(1, 2)).moveTo(checkpoints);
        flipABit();
        CheckpointFiles.delete(checkpoint.directory());
        finishBackground();
        assertThat(halts)
                .singleElement()
                .asString()
                .startsWith("DAMAGED " + newer.directory().resolve(table.getFileName()));
    }

    @Test
    void aFileThatACompactionReplacedIsNotMissing() {
        verifier.verifyAtStart(checkpoint);
        checkpointAt(2);
        assertThat(machine.purgeTables(1, Long.MAX_VALUE)).isTrue();
        assertThat(checkpointAt(3).tables()).doesNotContainAnyElementsOf(checkpoint.tables());
        CheckpointFiles.delete(checkpoint.directory());
        finishBackground();
        assertThat(halts).isEmpty();
    }

    private Checkpoint checkpointAt(long index) {
        LogPosition position = new LogPosition(1, index);
        machine.apply(position, Batch.newBuilder().setFormat(Formats.BASELINE).build());
        return machine.checkpoint(checkpoints, position);
    }

    private void flipABit() throws IOException {
        byte[] bytes = Files.readAllBytes(table);
        bytes[0] ^= 1;
        Files.write(table, bytes);
    }

    private void finishBackground() {
        background.complete(null);
        CompletableFuture.runAsync(() -> {}, thread).join();
    }
}
