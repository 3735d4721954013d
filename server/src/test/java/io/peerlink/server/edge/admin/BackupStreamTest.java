package io.peerlink.server.edge.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.log.v1.Batch;
import io.peerlink.protocol.v1.BackupPart;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupStreamTest {
    /** RocksDB never reads the options file, so the backup's digest cannot reveal this damage. */
    @Test
    void sendsNothingOfADamagedCheckpoint(@TempDir Path directory) throws IOException {
        ServerConfig config = ConfigLoader.load(Optional.empty(), Map.of("PEERLINK_DATA_DIR", directory.toString()));
        LogPosition position = new LogPosition(1, 1);
        Checkpoint checkpoint;
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), null)) {
            machine.apply(
                    position, Batch.newBuilder().setFormat(Formats.BASELINE).build());
            checkpoint = machine.checkpoint(directory.resolve("sm"), position);
        }
        Path damaged = checkpoint.files().stream()
                .filter(file -> file.getFileName().toString().startsWith("OPTIONS"))
                .findFirst()
                .orElseThrow();
        Files.writeString(damaged, Files.readString(damaged).replaceFirst("option", "OPTION"));
        List<BackupPart> parts = new ArrayList<>();

        assertThatThrownBy(() -> new BackupStream(config, parts::add).send(checkpoint))
                .isInstanceOf(RouterException.class)
                .hasMessageContaining(damaged.getFileName() + " is damaged");
        assertThat(parts).isEmpty();
    }
}
