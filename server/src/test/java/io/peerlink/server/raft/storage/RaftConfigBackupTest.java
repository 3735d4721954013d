package io.peerlink.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftConfigBackupTest {
    @TempDir
    private Path directory;

    private RaftConfigBackup kept;
    private Path original;

    @BeforeEach
    void write() throws IOException {
        kept = RaftConfigBackup.in(directory);
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(2)
                .setIndex(7)
                .setConfigurationEntry(RaftConfigurationProto.getDefaultInstance())
                .build();
        original = Files.write(directory.resolve("raft-meta.conf"), entry.toByteArray());
    }

    @Test
    void restoresTruncatedConfiguration() throws IOException {
        byte[] whole = Files.readAllBytes(original);
        kept.save(original);
        Files.write(original, new byte[0]);
        assertThat(RaftConfigBackup.isIntact(original)).isFalse();
        kept.restore(original, 40);
        assertThat(original).hasBinaryContent(whole);
    }

    @Test
    void refusesToBackUpIncompleteConfiguration() throws IOException {
        kept.save(original);
        byte[] copy = Files.readAllBytes(kept.file());
        Files.write(original, new byte[0]);
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> kept.save(original));
        assertThat(kept.file()).hasBinaryContent(copy);
    }

    @Test
    void failedBackupThrowsAndKeepsPreviousCopy() throws IOException {
        kept.save(original);
        byte[] copy = Files.readAllBytes(kept.file());
        Files.write(
                original,
                LogEntryProto.parseFrom(Files.readAllBytes(original)).toBuilder()
                        .setIndex(8)
                        .build()
                        .toByteArray());
        Files.createDirectory(directory.resolve("configuration.kept.new"));
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> kept.save(original));
        assertThat(kept.file()).hasBinaryContent(copy);
    }

    @Test
    void anIncompleteFirstConfigurationIsRemoved() throws IOException {
        Files.delete(original);
        kept.save(original);
        Files.write(original, new byte[0]);
        kept.restore(original, 40);
        assertThat(original).doesNotExist();
    }

    @Test
    void anOlderVersionsCopyFromBeforeTheNewestCheckpointIsNotUsed() throws IOException {
        kept.save(original);
        Files.write(
                kept.file(),
                ByteBuffer.wrap(Files.readAllBytes(kept.file())).putLong(40).array());
        Files.write(original, new byte[0]);
        kept.restore(original, 41);
        assertThat(original).isEmptyFile();
    }

    @Test
    void aDamagedOrMissingCopyIsNotUsed() throws IOException {
        assertThat(kept.validFor(-1)).isEmpty();
        Files.write(kept.file(), new byte[20]);
        assertThat(kept.validFor(-1)).isEmpty();
    }
}
