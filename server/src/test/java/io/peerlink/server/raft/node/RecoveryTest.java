package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.server.raft.DamagedDataException;
import io.peerlink.server.raft.storage.RaftConfigBackup;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests recovery from the data of a cluster's last surviving router. */
final class RecoveryTest {
    @TempDir
    private Path directory;

    private Path group;
    private StoredData stored;

    @BeforeEach
    void layOut() throws IOException {
        group = Files.createDirectory(directory.resolve("group"));
        Files.createDirectory(group.resolve("current"));
        stored = new StoredData(group, RaftConfigBackup.in(group));
    }

    /** Encodes an entry in Ratis' segment format. Its command, if any, registers {@code peerINDEX}. */
    private static byte[] entry(long term, long index, boolean commands) throws IOException {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        if (commands) {
            Batch batch = Batch.newBuilder()
                    .setFormat(Formats.BASELINE)
                    .setTimeMs(index)
                    .addCommands(Command.newBuilder()
                            .setRegisterPeer(RegisterPeer.newBuilder()
                                    .setName("peer" + index)
                                    .setPublicKey(com.google.protobuf.ByteString.copyFromUtf8("key"))))
                    .build();
            entry.setStateMachineLogEntry(
                    StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(batch.toByteArray())));
        } else {
            entry.setMetadataEntry(MetadataProto.getDefaultInstance());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        entry.build().writeDelimitedTo(bytes);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.toByteArray());
        new DataOutputStream(bytes).writeInt((int) checksum.getValue());
        return bytes.toByteArray();
    }

    private void segment(String name, List<byte[]> entries) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write("RaftLog1".getBytes(StandardCharsets.US_ASCII));
        for (byte[] entry : entries) {
            file.write(entry);
        }
        Files.write(group.resolve("current").resolve(name), file.toByteArray());
    }

    private Checkpoint recover() throws IOException {
        return stored.recover(Files.createTempDirectory(directory, "recovered"));
    }

    private List<String> peersIn(Checkpoint checkpoint) {
        try (StateMachine machine = StateMachine.open(directory.resolve("look"), checkpoint)) {
            return LongStream.range(0, 10)
                    .mapToObj(index -> "peer" + index)
                    .filter(peer -> machine.view().inboxState(peer).isPresent())
                    .toList();
        }
    }

    @Test
    void replaysLogAfterNewestIntactCheckpoint() throws IOException {
        segment("log_0-2", List.of(entry(1, 0, false), entry(1, 1, true), entry(1, 2, true)));
        segment("log_inprogress_3", List.of(entry(2, 3, true), entry(2, 4, false)));

        Checkpoint all = recover();
        assertThat(all.position()).isEqualTo(new LogPosition(2, 4));
        assertThat(peersIn(all)).containsExactly("peer1", "peer2", "peer3");

        try (StateMachine machine = StateMachine.open(directory.resolve("live"), null)) {
            machine.checkpoint(Files.createDirectory(group.resolve("sm")), new LogPosition(1, 2));
        }
        assertThat(peersIn(recover()))
                .as("earlier entries are covered by the checkpoint")
                .containsExactly("peer3");
        Files.delete(group.resolve("sm/1_2/CURRENT"));
        assertThat(peersIn(recover())).as("that one is damaged").containsExactly("peer1", "peer2", "peer3");
    }

    @Test
    void replayStopsAtDamageOrOlderTerm() throws IOException {
        byte[] bad = entry(1, 2, true);
        bad[bad.length - 1] ^= 1;
        segment("log_0-3", List.of(entry(1, 0, false), entry(1, 1, true), bad, entry(1, 3, true)));
        segment("log_inprogress_4", List.of(entry(1, 4, true)));
        assertThat(recover().position()).isEqualTo(new LogPosition(1, 1));
        Files.delete(group.resolve("current/log_inprogress_4"));
        assertThat(stored.log().read(-1, entry -> true))
                .as("damage is reported even if no intact entry follows")
                .isOne();

        segment("log_0-3", List.of(entry(1, 0, false), entry(3, 1, true), entry(2, 2, true), entry(2, 3, true)));
        assertThat(recover().position()).isEqualTo(new LogPosition(3, 1));
    }

    @Test
    void failsWithoutReadableEntries() {
        assertThatThrownBy(this::recover)
                .isInstanceOf(DamagedDataException.class)
                .hasMessageContaining("holds no readable entries");
    }
}
