package io.peerlink.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.UnsetRetentions;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScheduledBackupsTest {
    private static final LogPosition POSITION = new LogPosition(3, 7);

    @TempDir
    private Path directory;

    private Path backups;
    private Checkpoint checkpoint;
    private Instant now = Instant.parse("2030-01-01T12:00:00Z");
    private boolean current = true;
    private final UnsetRetentions unset = new UnsetRetentions();
    private long reserveBytes;
    private Map<String, String> keep = Map.of("PEERLINK_BACKUPS_KEEP", "2");
    private OptionalLong epoch = OptionalLong.empty();

    @BeforeEach
    void takeACheckpoint() throws IOException {
        backups = Files.createDirectory(directory.resolve("backups"));
        beginHistory(1);
    }

    private void beginHistory(long newEpoch) throws IOException {
        epoch = OptionalLong.of(newEpoch);
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), null)) {
            machine.apply(
                    POSITION,
                    Batch.newBuilder()
                            .setFormat(Formats.BASELINE)
                            .setEpoch(newEpoch)
                            .addCommands(Command.newBuilder()
                                    .setRegisterPeer(RegisterPeer.newBuilder()
                                            .setName("alice")
                                            .setPublicKey(ByteString.copyFrom(new byte[32]))))
                            .build());
            checkpoint =
                    machine.checkpoint(Files.createDirectory(directory.resolve("checkpoints" + newEpoch)), POSITION);
        }
    }

    private ServerConfig config(String routerId) {
        Map<String, String> variables = new HashMap<>(keep);
        variables.putAll(Map.of(
                "PEERLINK_CLUSTER_ID", "acme",
                "PEERLINK_ROUTER_ID", routerId,
                "PEERLINK_DATA_DIR", directory.resolve(routerId).toString(),
                "PEERLINK_ROUTERS",
                        "[{id = n1, client = \"127.0.0.1:1\", raft = \"127.0.0.1:11\"}, {id = n2, client = \"127.0.0.1:2\", raft = \"127.0.0.1:12\"}]",
                "PEERLINK_BACKUPS_OFFSET", "3h"));
        return ConfigLoader.load(Optional.empty(), variables);
    }

    private ScheduledBackups router(String id) {
        return new ScheduledBackups(
                config(id),
                backups,
                new ScheduledBackups.Source(() -> epoch, () -> current, () -> checkpoint, () -> reserveBytes),
                unset,
                () -> now);
    }

    private void runAt(String time, ScheduledBackups router) {
        now = Instant.parse("2030-01-" + time + ":00Z");
        router.run();
    }

    private String[] entries() {
        return backups.toFile().list();
    }

    @Test
    void takesOneBackupPerIntervalAcrossRestartsAndKeepsTheNewest() throws IOException {
        Files.createDirectory(backups.resolve("acme-monday"));
        for (String time : List.of("01T12:00", "02T02:59", "02T03:00", "02T23:00", "05T09:00")) {
            runAt(time, router("n1"));
        }

        assertThat(entries())
                .containsExactlyInAnyOrder("acme-monday", "acme-20300102T030000Z", "acme-20300105T090000Z");
        assertThat(Restore.run(config("n2"), backups.resolve("acme-20300105T090000Z"), false, false)
                        .position())
                .isEqualTo(POSITION);
        assertThat(directory.resolve("n1")).as("no pinned checkpoint is left").isEmptyDirectory();
    }

    private void advanceTo(long index) throws IOException {
        LogPosition position = new LogPosition(POSITION.term(), index);
        try (StateMachine machine = StateMachine.open(directory.resolve("live"), checkpoint)) {
            machine.apply(
                    position, Batch.newBuilder().setFormat(Formats.BASELINE).build());
            checkpoint = machine.checkpoint(Files.createDirectory(directory.resolve("at" + index)), position);
        }
    }

    @Test
    void requestedBackupsDisplaceNoScheduledOnes() throws IOException {
        ScheduledBackups router = router("n1");
        runAt("01T12:00", router);
        runAt("02T03:00", router);

        for (int hour = 10; hour <= 13; hour++) {
            advanceTo(hour);
            assertThat(router.request(hour).backup()).isEmpty();
            runAt("02T" + hour + ":00", router);
            runAt("02T" + hour + ":01", router);
            assertThat(router.request(hour).backup()).contains("acme-20300102T" + hour + "0000Z");
        }

        assertThat(entries())
                .containsExactlyInAnyOrder(
                        "acme-20300101T120000Z",
                        "acme-20300102T030000Z",
                        "acme-20300102T120000Z",
                        "acme-20300102T130000Z");
    }

    @Test
    void aRequestLearnsOfAFailureAndTheNextNeedNotWait() throws IOException {
        ScheduledBackups router = router("n1");
        reserveBytes = Long.MAX_VALUE / 2;
        router.request(POSITION.index());
        runAt("01T12:00", router);
        assertThat(router.request(POSITION.index()).failed()).isTrue();

        reserveBytes = 0;
        advanceTo(8);
        assertThat(router.request(8).failed()).isFalse();
        runAt("01T12:01", router);
        assertThat(router.request(8).backup()).contains("acme-20300101T120100Z");
    }

    @Test
    void aLongerKeepStaysInForceWhenItIsNoLongerSet() {
        keep = Map.of("PEERLINK_BACKUPS_KEEP", "9");
        for (int day = 1; day <= 8; day++) {
            runAt("0" + day + "T12:00", router("n1"));
        }

        keep = Map.of();
        runAt("09T12:00", router("n1"));
        runAt("10T12:00", router("n1"));
        assertThat(entries()).filteredOn(name -> name.startsWith("acme-")).hasSize(9);
        assertThat(unset.values()).isEqualTo(Map.of("backups.keep", "9"));

        keep = Map.of("PEERLINK_BACKUPS_KEEP", "2");
        runAt("11T12:00", router("n1"));
        assertThat(entries()).containsExactlyInAnyOrder("acme-20300110T120000Z", "acme-20300111T120000Z");
    }

    @Test
    void aRouterThatSharesTheDirectoryStandsInOnlyIfTheBackupIsMissing() {
        ScheduledBackups second = router("n2");
        runAt("01T03:00", router("n1"));
        runAt("01T03:30", second);
        assertThat(second.ageSeconds()).isEqualTo(1_800);
        runAt("02T03:29", second);
        runAt("02T03:30", second);

        assertThat(entries()).containsExactlyInAnyOrder("acme-20300101T030000Z", "acme-20300102T033000Z");
    }

    private Path backupInProgress(String routerId, String changedAt) throws IOException {
        return Files.setLastModifiedTime(
                Files.createDirectory(backups.resolve("acme-" + routerId + ".partial")),
                FileTime.from(Instant.parse("2030-01-" + changedAt + ":00Z")));
    }

    @Test
    void aStandInWaitsForABackupInProgress() throws IOException {
        Path partial = backupInProgress("n1", "01T03:00");
        ScheduledBackups second = router("n2");
        runAt("01T03:30", second);
        runAt("01T05:00", second);
        assertThat(entries()).containsExactly("acme-n1.partial");

        Files.delete(partial);
        runAt("01T05:01", second);
        assertThat(entries()).containsExactly("acme-20300101T050100Z");
    }

    @Test
    void aStandInIgnoresAnAbandonedBackupAndOneFromAWrongClock() throws IOException {
        Path partial = backupInProgress("n1", "01T03:00");
        runAt("01T06:00", router("n2"));
        Files.delete(partial);
        backupInProgress("n1", "30T03:00");
        runAt("02T03:30", router("n2"));

        assertThat(entries())
                .containsExactlyInAnyOrder("acme-n1.partial", "acme-20300101T060000Z", "acme-20300102T033000Z");
    }

    @Test
    void theBackupsOfAnotherHistoryAreReportedAndNeverPruned() throws IOException {
        runAt("01T03:00", router("n1"));
        beginHistory(2);
        ScheduledBackups reinstalled = router("n1");

        List.of("02T03:00", "03T03:00", "04T03:00").forEach(time -> runAt(time, reinstalled));

        assertThat(entries())
                .containsExactlyInAnyOrder("acme-20300101T030000Z", "acme-20300103T030000Z", "acme-20300104T030000Z");
        assertThat(reinstalled.foreign()).isEqualTo(1);
        Path moved = Files.move(backups.resolve("acme-20300101T030000Z"), backups.resolve("lost-cluster"));
        reinstalled.run();
        assertThat(reinstalled.foreign()).isZero();
        assertThat(Restore.run(config("n2"), moved, false, false).position()).isEqualTo(POSITION);
    }

    @Test
    void aFreshBackupOfAnotherHistoryDoesNotCount() throws IOException {
        runAt("01T03:00", router("n1"));
        beginHistory(2);
        ScheduledBackups reinstalled = router("n1");
        current = false;
        runAt("01T04:00", reinstalled);
        assertThat(reinstalled.ageSeconds()).isInfinite();

        current = true;
        runAt("01T05:00", reinstalled);

        assertThat(entries()).containsExactlyInAnyOrder("acme-20300101T030000Z", "acme-20300101T050000Z");
    }

    @Test
    void anUnreadableBackupIsKeptAndDisplacesNoGoodOne() throws IOException {
        ScheduledBackups router = router("n1");
        runAt("01T03:00", router);
        runAt("02T03:00", router);
        Files.delete(backups.resolve("acme-20300102T030000Z/CURRENT"));

        runAt("03T03:00", router);
        router.run();

        assertThat(entries()).hasSize(3);
        assertThat(router.foreign()).isEqualTo(1);
    }

    /** A restored router still has the lost cluster's epoch then. */
    @Test
    void noBackupIsTakenBeforeTheHistoryHasBegun() {
        epoch = OptionalLong.empty();

        router("n1").run();

        assertThat(entries()).isEmpty();
    }

    @Test
    void aRouterDeletesItsUnfinishedBackupAtStartup() throws IOException {
        Files.createDirectories(backups.resolve("acme-n1.partial/in-progress"));
        Files.createDirectories(backups.resolve("acme-n2.partial/left-by-a-crash"));
        current = false;

        router("n2").run();

        assertThat(entries()).containsExactly("acme-n1.partial");
    }

    @Test
    void routersThatShareTheDirectoryKeepOneBackupOfEachOfTheLastIntervals() {
        runAt("01T04:00", router("n2"));
        for (String day : List.of("02", "03")) {
            runAt(day + "T03:00", router("n1"));
            runAt(day + "T04:00", router("n2"));
        }

        assertThat(entries()).containsExactlyInAnyOrder("acme-20300102T030000Z", "acme-20300103T030000Z");
    }

    @Test
    void aRouterWithoutALeaderTakesNoBackup() {
        current = false;
        ScheduledBackups router = router("n1");
        router.run();

        assertThat(entries()).isEmpty();
        assertThat(router.ageSeconds()).isInfinite();
    }

    @Test
    void aDamagedCheckpointNeverDisplacesAGoodBackup() throws IOException {
        ScheduledBackups router = router("n1");
        runAt("01T03:00", router);
        runAt("02T03:00", router);
        Path table = checkpoint.directory().resolve(checkpoint.tables().get(0).name());
        byte[] bytes = Files.readAllBytes(table);
        bytes[0] ^= 1;
        Files.write(table, bytes);

        for (String time : List.of("03T03:00", "03T03:09", "03T03:10")) {
            runAt(time, router);
        }

        assertThat(router.failures()).isEqualTo(2);
        assertThat(router.ageSeconds()).isEqualTo(87_000);
        assertThat(entries()).containsExactlyInAnyOrder("acme-20300101T030000Z", "acme-20300102T030000Z");
    }

    @Test
    void failsWithoutTheDirectoryOrWithoutSpaceAndThenRecovers() throws IOException {
        ScheduledBackups router = router("n1");
        Files.delete(backups);
        runAt("01T03:00", router);
        assertThat(backups).doesNotExist();

        Files.createDirectories(backups.resolve("acme-n1.partial/left-by-a-crash"));
        reserveBytes = 1L << 60;
        runAt("01T04:00", router);
        assertThat(entries()).isEmpty();

        reserveBytes = 0;
        runAt("01T05:00", router);
        assertThat(router.failures()).isEqualTo(2);
        assertThat(entries()).containsExactly("acme-20300101T050000Z");
    }

    @Test
    void aBackupFromAWrongClockDoesNotStopTheSchedule() {
        ScheduledBackups router = router("n1");
        runAt("30T03:00", router);
        runAt("01T03:00", router);

        assertThat(entries()).containsExactlyInAnyOrder("acme-20300130T030000Z", "acme-20300101T030000Z");
    }

    @Test
    void theDirectoryMustBeOutsideTheData() {
        assertThatThrownBy(() -> ConfigLoader.load(Optional.empty(), Map.of("PEERLINK_BACKUPS_DIR", "data/n1/backup")))
                .hasMessageContaining("must be outside data-dir");
    }

    @Test
    void backupsShareUnchangedFilesAndEachRestoresAlone() throws IOException {
        String table = checkpoint.tables().get(0).name();
        Path first = backups.resolve("acme-20300101T030000Z");
        Path second = backups.resolve("acme-20300102T030000Z");
        runAt("01T03:00", router("n1"));
        runAt("02T03:00", router("n1"));

        assertThat(Files.isSameFile(first.resolve(table), second.resolve(table)))
                .isTrue();
        assertThat(Files.isSameFile(first.resolve(table), checkpoint.directory().resolve(table)))
                .isFalse();
        CheckpointFiles.delete(first);
        assertThat(Restore.run(config("n2"), second, false, false).position()).isEqualTo(POSITION);
    }

    @Test
    void aBackupCopiesTheFilesThatAreDamagedOrCannotBeLinked() throws IOException {
        runAt("01T03:00", router("n1"));
        Path first = backups.resolve("acme-20300101T030000Z");
        Checkpoint.Content damaged = checkpoint.tables().get(0);
        Files.write(first.resolve(damaged.name()), new byte[(int) damaged.sizeBytes()]);
        Files.delete(first.resolve(checkpoint.tables().get(1).name()));

        runAt("02T03:00", router("n1"));

        assertThat(Restore.run(config("n2"), backups.resolve("acme-20300102T030000Z"), false, false)
                        .position())
                .isEqualTo(POSITION);
    }
}
