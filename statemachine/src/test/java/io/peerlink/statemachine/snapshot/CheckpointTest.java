package io.peerlink.statemachine.snapshot;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.state.v1.CheckpointManifest;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateDigest;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.store.RocksStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class CheckpointTest {
    /** The stored name of the table of messages, which has the blob files. */
    private static final byte[] MESSAGES_FAMILY = "11".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path directory;

    private StateMachine machine;
    private Path parent;
    private long index;

    @BeforeEach
    void openMachine() {
        machine = StateMachine.open(directory.resolve("live"), null);
        parent = directory.resolve("checkpoints");
    }

    @AfterEach
    void closeMachine() {
        machine.close();
    }

    @Test
    void restoresTheStateAtCreationTime() {
        register("alice");
        StateDigest digest = machine.view().digest();
        Checkpoint checkpoint = machine.checkpoint(parent, position());
        register("bob");

        try (StateMachine restored = StateMachine.open(directory.resolve("restored"), checkpoint)) {
            assertThat(restored.view().digest()).isEqualTo(digest);
            assertThat(restored.view().applied()).isEqualTo(checkpoint.position());
            assertThat(restored.view().inboxState("bob")).isEmpty();
            restored.apply(new LogPosition(1, 10), batch("carol"));
            assertThat(restored.view().inboxState("carol")).isPresent();
        }
        checkpoint.verify();
    }

    /** The manifest would otherwise record the checksum of the damaged bytes, and every later check would pass. */
    @ParameterizedTest
    @ValueSource(strings = {".sst", ".blob"})
    void refusesATableFileThatWasDamagedBeforeItsFirstCheckpoint(String kind) throws Exception {
        Path live = Files.createDirectory(directory.resolve("large"));
        Path staging = directory.resolve("next");
        writeBlobs(live);
        try (RocksStore store = RocksStore.open(live)) {
            CheckpointWriter writer = new CheckpointWriter(store, files -> new CheckpointWriter.Content(position(), 1));
            writer.prepare(parent, staging).verify();
            Path table = CheckpointFiles.list(live).stream()
                    .filter(file -> file.toString().endsWith(kind))
                    .findFirst()
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(table);
            bytes[kind.equals(".sst") ? 0 : bytes.length / 2] ^= 1;
            Files.write(table, bytes);

            assertThatThrownBy(() -> writer.prepare(parent, staging))
                    .hasMessageContaining(table.getFileName() + " is damaged");
        }
    }

    @Test
    void refusesABlobFileWithAnyFlippedBitInItsHeaderOrFooter() throws Exception {
        Path live = Files.createDirectory(directory.resolve("large"));
        int table = writeBlobs(live);
        Path file = CheckpointFiles.list(live).stream()
                .filter(found -> found.toString().endsWith(".blob"))
                .findFirst()
                .orElseThrow();
        byte[] bytes = Files.readAllBytes(file);
        TableChecksums.verify(file, table);

        for (int bit = -32 * 8; bit < 30 * 8; bit++) {
            byte[] damaged = bytes.clone();
            damaged[Math.floorMod(bit >> 3, bytes.length)] ^= (byte) (1 << (bit & 7));
            Files.write(file, damaged);
            assertThatThrownBy(() -> TableChecksums.verify(file, table), "bit %d", bit)
                    .isInstanceOf(DamagedFileException.class);
        }
    }

    /** Creates a database with a blob file, and returns the id of its table. */
    private static int writeBlobs(Path live) throws RocksDBException {
        try (Options options = new Options().setCreateIfMissing(true);
                ColumnFamilyOptions blobs =
                        new ColumnFamilyOptions().setEnableBlobFiles(true).setMinBlobSize(1);
                RocksDB db = RocksDB.open(options, live.toString());
                ColumnFamilyHandle messages =
                        db.createColumnFamily(new ColumnFamilyDescriptor(MESSAGES_FAMILY, blobs));
                FlushOptions flush = new FlushOptions()) {
            db.put(messages, new byte[] {1}, new byte[100_000]);
            db.put(messages, new byte[] {2}, new byte[10]);
            db.flush(flush, messages);
            return messages.getID();
        }
    }

    /** An idle router lists the tables every two seconds, so the cost must not grow with their size. */
    @Test
    void listsItsTablesWithoutReadingThem() throws IOException {
        register("alice");
        Checkpoint checkpoint = machine.checkpoint(parent, position());
        List<Checkpoint.Content> tables = checkpoint.contents().stream()
                .filter(file -> file.name().endsWith(".sst"))
                .toList();
        for (Checkpoint.Content table : tables) {
            Files.delete(checkpoint.directory().resolve(table.name()));
        }

        assertThat(checkpoint.tables()).isNotEmpty().containsExactlyInAnyOrderElementsOf(tables);
    }

    @Test
    void isNotChangedByLaterEntries() {
        register("alice");
        Checkpoint first = machine.checkpoint(parent, position());
        for (int i = 0; i < 20; i++) {
            register("peer" + i);
            machine.checkpoint(parent, position());
        }

        first.verify();
        Checkpoint.list(parent).forEach(Checkpoint::verify);
    }

    /** Each checkpoint must hold the state as of exactly one entry and report that position, despite concurrent applies. */
    @Test
    void isPreparedWhileEntriesAreApplied() throws Exception {
        Files.createDirectories(parent);
        Map<LogPosition, StateDigest> digests = new ConcurrentHashMap<>();
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<List<Checkpoint>> preparing = CompletableFuture.supplyAsync(() -> {
            List<Checkpoint> made = new ArrayList<>();
            do {
                made.add(machine.prepareCheckpoint(parent, directory.resolve("next" + made.size())));
            } while (!over.get());
            return made;
        });
        Set<LogPosition> own = new HashSet<>();
        await().until(() -> {
            register("peer" + index);
            digests.put(machine.view().applied(), machine.view().digest());
            if (index % 10 == 9) {
                own.add(machine.checkpoint(parent, position()).position());
            }
            return index > 60;
        });
        over.set(true);

        List<Checkpoint> made = preparing.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        digests.put(LogPosition.NONE, emptyDigest());
        assertThat(made)
                .hasSizeGreaterThan(3)
                .extracting(checkpoint -> checkpoint.position().index())
                .isSorted();
        assertThat(own).hasSize(6);
        for (int i = 0; i < made.size(); i += Math.max(1, made.size() / 10)) {
            Checkpoint checkpoint = made.get(i);
            Checkpoint named = own.contains(checkpoint.position()) ? checkpoint : checkpoint.moveTo(parent);
            named.verify();
            try (StateMachine restored = StateMachine.open(directory.resolve("restored"), named)) {
                assertThat(restored.view().applied()).isEqualTo(named.position());
                assertThat(restored.view().digest()).isEqualTo(digests.get(named.position()));
            }
            own.add(named.position());
        }
    }

    private StateDigest emptyDigest() {
        try (StateMachine empty = StateMachine.open(directory.resolve("empty"), null)) {
            return empty.view().digest();
        }
    }

    @Test
    void reusesChecksumsFromTheNewestCheckpoint() throws IOException {
        register("alice");
        Checkpoint newest = machine.checkpoint(parent, position());
        CheckpointManifest.Builder wrong = newest.manifest().toBuilder();
        wrong.getFilesBuilderList().forEach(file -> file.setCrc32C(file.getCrc32C() + 1));
        Manifest.write(newest.directory(), wrong.build());

        Checkpoint next = machine.prepareCheckpoint(parent, directory.resolve("next"));

        // The wrong checksums were copied from the newest manifest, which shows that the files were not read again.
        assertThatThrownBy(next::verify).hasMessageContaining(".sst").hasMessageContaining("wrong checksum");
    }

    @Test
    void mayBeNamedByALaterPositionWithoutCommands() {
        register("alice");

        Checkpoint checkpoint = machine.checkpoint(parent, new LogPosition(3, 17));

        assertThat(checkpoint.directory()).hasFileName("3_17");
        checkpoint.verify();
        assertThatThrownBy(() -> machine.checkpoint(parent, LogPosition.NONE)).hasMessageContaining("below");
    }

    @Test
    void isCreatedOncePerPosition() {
        register("alice");

        assertThat(machine.checkpoint(parent, position())).isEqualTo(machine.checkpoint(parent, position()));
        assertThat(Checkpoint.list(parent)).hasSize(1);
    }

    @Test
    void listsCompleteCheckpointsNewestFirst() throws IOException {
        register("alice");
        machine.checkpoint(parent, new LogPosition(1, 9));
        machine.checkpoint(parent, new LogPosition(2, 10));
        machine.checkpoint(parent, new LogPosition(1, 100));
        Files.createDirectories(parent.resolve(".tmp-3_1"));
        Files.createDirectories(parent.resolve("4_4"));
        Files.createDirectories(parent.resolve("lost+found"));
        Files.writeString(parent.resolve("5_5"), "a file");

        assertThat(Checkpoint.list(parent))
                .extracting(Checkpoint::position)
                .containsExactly(new LogPosition(2, 10), new LogPosition(1, 100), new LogPosition(1, 9));
        assertThat(Checkpoint.list(directory.resolve("nowhere"))).isEmpty();
    }

    @Test
    void replacesLeftoversOfAFailedAttempt() throws IOException {
        register("alice");
        Path leftover = Files.createDirectories(parent.resolve(".tmp-1_0"));
        Files.writeString(leftover.resolve("half"), "a file");
        Files.createDirectories(parent.resolve("1_0"));

        Checkpoint checkpoint = machine.checkpoint(parent, position());

        checkpoint.verify();
        assertThat(leftover).doesNotExist();
    }

    @Test
    void listsOnlyTheManifestAndItsFiles() throws IOException {
        register("alice");
        Checkpoint checkpoint = machine.checkpoint(parent, position());
        Files.writeString(checkpoint.directory().resolve("CURRENT.md5"), "from Ratis");

        List<Path> files = checkpoint.files();

        assertThat(files).isSorted().contains(checkpoint.directory().resolve("MANIFEST.peerlink"));
        assertThat(files).noneMatch(file -> file.toString().endsWith(".md5"));
        assertThat(files).anyMatch(file -> file.toString().endsWith(".sst"));
        checkpoint.verify();
        checkpoint.sync();
    }

    @Test
    void namesTheDamagedFile() throws IOException {
        register("alice");
        for (Path file : machine.checkpoint(parent, position()).files()) {
            Checkpoint copy = copy();
            Path damaged = copy.directory().resolve(file.getFileName());
            byte[] bytes = Files.readAllBytes(damaged);
            if (bytes.length == 0) {
                continue;
            }
            bytes[bytes.length / 2] ^= 1;
            Files.delete(damaged);
            Files.write(damaged, bytes);

            assertThatThrownBy(copy::verify)
                    .isInstanceOf(CheckpointException.class)
                    .hasMessageContaining(damaged.toString())
                    .hasMessageContaining("damaged");
        }
    }

    @Test
    void namesAMissingOrTruncatedFile() throws IOException {
        register("alice");
        machine.checkpoint(parent, position());
        Checkpoint copy = copy();
        Path current = copy.directory().resolve("CURRENT");
        Files.writeString(current, "");
        assertThatThrownBy(copy::verify)
                .hasMessageContaining(current.toString())
                .hasMessageContaining("0 bytes");
        Files.delete(current);
        assertThatThrownBy(copy::verify)
                .hasMessageContaining(current.toString())
                .hasMessageContaining("missing");
    }

    @Test
    void refusesAManifestOfAnotherCheckpoint() throws IOException {
        register("alice");
        machine.checkpoint(parent, position());
        Checkpoint copy = copy();
        Path renamed = Files.move(copy.directory(), copy.directory().resolveSibling("9_9"));

        assertThatThrownBy(() -> new Checkpoint(renamed, new LogPosition(9, 9)).verify())
                .hasMessageContaining("of another checkpoint");
    }

    /** Returns a copy without hard links, which a test can corrupt safely. */
    private Checkpoint copy() throws IOException {
        Checkpoint original = Checkpoint.list(parent).get(0);
        Path target = directory.resolve("copy").resolve(original.directory().getFileName());
        CheckpointFiles.recreate(target);
        for (Path file : original.files()) {
            Files.copy(file, target.resolve(file.getFileName()));
        }
        return new Checkpoint(target, original.position());
    }

    private LogPosition position() {
        return new LogPosition(1, index - 1);
    }

    private void register(String name) {
        machine.apply(new LogPosition(1, index++), batch(name));
    }

    private static Batch batch(String name) {
        return Batch.newBuilder()
                .setFormat(Formats.BASELINE)
                .setTimeMs(1)
                .addCommands(Command.newBuilder()
                        .setRegisterPeer(
                                RegisterPeer.newBuilder().setName(name).setPublicKey(ByteString.copyFromUtf8(name))))
                .build();
    }
}
