package io.peerlink.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.SignInCommand;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.doctor.Doctor;
import io.peerlink.server.doctor.Finding;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.storage.RestoredLog;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that a router cannot start from an interrupted restore, and that the restore can be repeated. */
final class RestoreTest {
    private static final LogPosition POSITION = new LogPosition(3, 7);
    private static final int STEPS = 7;

    @TempDir
    private Path directory;

    private ServerConfig config;
    private Path backup;
    private String digest;

    @BeforeEach
    void takeABackup() throws IOException {
        Path file = directory.resolve("n1.conf");
        Files.writeString(file, """
                peerlink {
                  cluster-id = acme
                  router-id = n1
                  data-dir = "%s/below/data"
                  routers = [{ id = n1, client = "127.0.0.1:1", raft = "127.0.0.1:11" }]
                }
                """.formatted(directory));
        config = ConfigLoader.load(Optional.of(file), Map.of());
        Path checkpoints = Files.createDirectory(directory.resolve("checkpoints"));
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), null)) {
            machine.apply(POSITION, someEntry());
            writeBackup(machine.checkpoint(checkpoints, POSITION));
        }
    }

    private void writeBackup(Checkpoint checkpoint) throws IOException {
        digest = digestOf(checkpoint);
        backup = checkpoint.directory();
        String files = checkpoint.contents().stream()
                .map(file -> String.format(
                        "{\"name\": \"%s\", \"size\": %d, \"crc32c\": \"%08x\"}",
                        file.name(), file.sizeBytes(), file.crc32c()))
                .collect(Collectors.joining(","));
        Files.writeString(backup.resolve("backup.json"), """
                {"backup_format": 1, "cluster_id": "acme", "term": 3, "index": 7, "digest": "%s", "files": [%s]}
                """.formatted(digest, files));
    }

    private String digestOf(Checkpoint checkpoint) {
        return HexFormat.of()
                .formatHex(PinnedCheckpoint.digest(checkpoint, directory.resolve("scratch"))
                        .all()
                        .toByteArray());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void restoreInterruptedAfterAnyStepBlocksStartAndCanBeRepeated(int done) throws IOException {
        Restore first = new Restore(config, BackupDirectory.read(backup), true);
        assertThat(first.steps()).hasSize(STEPS);
        for (Restore.Step step : first.steps().subList(0, done)) {
            step.run();
        }
        assertRefused();

        assertThat(Restore.run(config, backup, false, false).digest()).isEqualTo(digest);
        assertRestored();
    }

    @Test
    void aRestoreWithAHoldStartsOneEntryLaterAndFromAnotherOrigin() throws IOException {
        assertThat(Restore.run(config, backup, false, true))
                .extracting(Restore.Restored::position, Restore.Restored::digest)
                .containsExactly(POSITION, digest);

        List<Checkpoint> checkpoints = Checkpoint.list(
                RestoredLog.in(DataDirectory.log(config.dataDir()), config).checkpoints());
        assertThat(checkpoints).hasSize(1);
        checkpoints.get(0).verify();
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), checkpoints.get(0))) {
            assertThat(machine.view().schedules().isOnHold()).isTrue();
            assertThat(DataDirectory.ownerOf(config.dataDir()).orElseThrow().restoredIndex())
                    .isEqualTo(machine.view().applied().index())
                    .isEqualTo(POSITION.index() + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreVoidsEverySignInLink(boolean hold) throws IOException {
        Batch.Builder entry = Batch.newBuilder().setFormat(Formats.VERSION_0_8).setTimeMs(1);
        SignInCommand.CreateLinks.Builder links = SignInCommand.CreateLinks.newBuilder()
                .setIssuer("club")
                .setUses(1)
                .setTtlMs(1_000);
        // More than one page, with a link for new users.
        for (int user = 0; user <= 600; user++) {
            String name = user == 0 ? "" : "user" + user;
            if (user > 0) {
                entry.addCommandsBuilder()
                        .getRegisterPeerBuilder()
                        .setName(name)
                        .setIssuer("club");
            }
            links.addLinksBuilder().setPeer(name).setHash(ByteString.copyFromUtf8("%-32d".formatted(user)));
        }
        entry.addCommandsBuilder().getSignInCommandBuilder().setCreateLinks(links);
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), null)) {
            machine.apply(POSITION, entry.build());
            assertThat(linksOf(machine)).hasSize(601);
            writeBackup(machine.checkpoint(Files.createDirectory(directory.resolve("linked")), POSITION));
        }

        Restore.run(config, backup, false, hold);

        List<Checkpoint> checkpoints = Checkpoint.list(
                RestoredLog.in(DataDirectory.log(config.dataDir()), config).checkpoints());
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), checkpoints.getFirst())) {
            assertThat(linksOf(machine)).isEmpty();
            assertThat(machine.view().schedules().isOnHold()).isEqualTo(hold);
            assertThat(open().owner().restoredIndex())
                    .isEqualTo(machine.view().applied().index());
        }
    }

    private static List<SignInView.Link> linksOf(StateMachine machine) {
        return machine.view()
                .signIns()
                .links("", "", ByteString.EMPTY, 1_000, 1)
                .entries();
    }

    /** Uses a symbolic link loop, because permissions do not stop root. */
    @Test
    void unreadableBackupIsNotReportedAsMissing() throws IOException {
        Path manifest = backup.resolve("backup.json");
        Files.delete(manifest);
        assertThatThrownBy(() -> Restore.run(config, backup, false, false))
                .hasMessageContaining("there is no finished backup");
        Files.createSymbolicLink(manifest, manifest.getFileName());
        assertThatThrownBy(() -> Restore.run(config, backup, false, false))
                .hasMessageContaining(manifest + " cannot be read");
    }

    @Test
    void restoreThatFailsDuringCopyBlocksStartAndCanBeRepeated() throws IOException {
        Path table = table();
        byte[] bytes = Files.readAllBytes(table);
        Files.write(table, new byte[] {1});
        assertThatThrownBy(() -> Restore.run(config, backup, false, false)).isInstanceOf(RestoreException.class);
        assertRefused();

        Files.write(table, bytes);
        Restore.run(config, backup, false, false);
        assertRestored();
    }

    @Test
    void refusesDirectoryWithOtherFilesDespiteRestoreMarker() throws IOException {
        Path data = config.dataDir();
        Files.createDirectories(data.resolve("restoring"));
        Files.writeString(data.resolve("known-routers.properties"), "n2=x");
        assertThatThrownBy(() -> Restore.run(config, backup, false, false))
                .isInstanceOfSatisfying(
                        RestoreException.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(RestoreException.Kind.CONFLICT));
        assertThat(data.resolve("known-routers.properties")).exists();
    }

    @Test
    void ignoresLostAndFoundDirectory() throws IOException {
        Path lostAndFound = Files.createDirectories(config.dataDir().resolve("lost+found"));
        Restore.run(config, backup, false, false);
        Files.delete(lostAndFound);
        assertRestored();
    }

    @Test
    void aRestoredDirectoryIsNotRestoredAgain() throws IOException {
        Restore.run(config, backup, false, false);
        assertThatThrownBy(() -> Restore.run(config, backup, false, false)).hasMessageContaining("data of router n1");
        assertRestored();
    }

    @ParameterizedTest
    @ValueSource(strings = {"../secret", "/etc/hostname", "", ".", "..", "below/secret", "a\\u0000b"})
    void rejectsManifestPathOutsideBackup(String name) throws IOException {
        Files.writeString(backup.resolveSibling("secret"), "x");
        Files.writeString(Files.createDirectory(backup.resolve("below")).resolve("secret"), "x");
        Path manifest = backup.resolve("backup.json");
        String named = "\"name\": \"" + name + "\"";
        Files.writeString(
                manifest,
                Files.readString(manifest).replaceFirst("\"name\": \"[^\"]*\"", Matcher.quoteReplacement(named)));

        assertThatThrownBy(() -> Restore.run(config, backup, false, false))
                .isInstanceOfSatisfying(
                        RestoreException.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(RestoreException.Kind.DAMAGED));
        assertRefused();
    }

    private void assertRefused() {
        assertThatThrownBy(this::open).isInstanceOf(StartRefusedException.class).hasMessageContaining("did not finish");
        assertThat(identity())
                .matches(finding -> finding.level() == Finding.Level.FAIL
                        && finding.detail().contains("did not finish")
                        && finding.advice().contains("delete the directory"));
    }

    private void assertRestored() throws IOException {
        DataDirectory data = open();
        assertThat(data.isFresh()).isFalse();
        assertThat(data.owner().origin()).isEqualTo("backup-7-" + digest.substring(0, 16));
        assertThat(identity().level()).isEqualTo(Finding.Level.OK);
        try (Stream<Path> tree = Files.walk(config.dataDir())) {
            List<Path> checkpoints =
                    tree.filter(path -> path.endsWith("sm/3_7")).toList();
            assertThat(checkpoints).hasSize(1);
            assertThat(digestOf(new Checkpoint(checkpoints.get(0), POSITION))).isEqualTo(digest);
        }
        assertThat(config.dataDir().toFile().list()).containsExactlyInAnyOrder("router.properties", "raft");
    }

    private Finding identity() {
        return Doctor.examine(config).stream()
                .filter(finding -> finding.what().equals("identity"))
                .findFirst()
                .orElseThrow();
    }

    private DataDirectory open() {
        return DataDirectory.open(config.dataDir(), "acme", "n1", false);
    }

    private Path table() throws IOException {
        try (Stream<Path> files = Files.list(backup)) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Returns an entry that makes the state non-empty. */
    private static Batch someEntry() {
        return Batch.newBuilder()
                .setFormat(Formats.BASELINE)
                .addCommands(Command.newBuilder()
                        .setRegisterPeer(RegisterPeer.newBuilder()
                                .setName("alice")
                                .setPublicKey(ByteString.copyFrom(new byte[32]))))
                .build();
    }
}
