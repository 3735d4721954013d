package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.torture.environment.Command;
import io.peerlink.integration.torture.environment.Disk;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fills a router's disk completely, and later frees the space. A leader refuses messages before the disk is full. A router that cannot
 * write halts, and is restarted.
 */
final class DiskFull implements Fault {
    /** The exit codes CANNOT_APPLY, LOG_CLOSED and LOG_NOT_WRITTEN. */
    private static final List<Integer> HALTED = List.of(70, 71, 72);

    private static final long ROOM = 96L << 20;
    private static final int PIECE = 1 << 16;

    private @Nullable LocalRouter victim;
    private @Nullable Disk small;

    @Override
    public String name() {
        return "disk-full";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return Command.obstacle("mount", "umount", "cp", "sync");
    }

    @Override
    public void inject(Stage stage, Random random) {
        LocalRouter chosen = random.nextBoolean() ? stage.leader() : stage.anyRouter(random);
        chosen.kill();
        // The router may have to receive a checkpoint before the disk is filled.
        Disk disk = stage.ground().smallDisk(2 * size(chosen.data()) + ROOM);
        victim = chosen;
        stage.mayHalt().add(chosen);
        small = disk;
        move(chosen, chosen.data(), disk.directory().resolve(chosen.id()));
        stage.restoreCluster();
    }

    private static long size(Path data) {
        try (Stream<Path> tree = Files.walk(data)) {
            return tree.mapToLong(path -> path.toFile().length()).sum();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot measure " + data, e);
        }
    }

    /** Copies a stopped router's data, and points its configuration to the copy. */
    private static void move(LocalRouter router, Path from, Path to) {
        Command.run("cp", "-a", from.toString(), to.toString());
        // Sync the copy. Otherwise a later power cut would lose data that the router had synced.
        Command.run("sync", "-f", to.toString());
        try {
            String config = Files.readString(router.config());
            Files.writeString(router.config(), config.replace("\"" + from + "\"", "\"" + to + "\""));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot edit " + router.config(), e);
        }
    }

    private static Path ballast(Disk disk) {
        return disk.directory().resolve("ballast");
    }

    private static void fill(Path ballast) {
        byte[] piece = new byte[PIECE];
        try (OutputStream out = Files.newOutputStream(ballast, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            // The disk fills up before the loop ends.
            for (long written = 0; written < Integer.MAX_VALUE; written += PIECE) {
                out.write(piece);
            }
        } catch (IOException e) {
            System.out.println("disk-full: " + e.getMessage());
        }
    }

    /** Fills the disk on every poll, because the router can free space at any time, for example by discarding a partial checkpoint. */
    @Override
    public boolean verify(Stage stage) {
        Disk disk = small;
        if (disk == null) {
            return false;
        }
        fill(ballast(disk));
        return disk.room() == 0;
    }

    /** Long enough for the router to attempt a checkpoint, which needs space. */
    @Override
    public Duration hold(Random random) {
        return Duration.ofMillis(2_000 + random.nextInt(8_000));
    }

    @Override
    public void heal(Stage stage) {
        LocalRouter hit = victim;
        Disk disk = small;
        if (hit == null || disk == null) {
            return;
        }
        System.out.println(
                "disk-full: " + hit.id() + (hit.isRunning() ? " lived on" : " ended with " + hit.exitStatus()));
        try {
            Files.delete(ballast(disk));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot free " + disk.directory(), e);
        }
        // A write that failed on the full disk may halt the router even after the space is freed.
        Waiting.until(hit.id() + " follows again", Stage.RECOVERY_LIMIT, () -> follows(stage, hit));
        stage.restoreCluster();
        hit.kill();
        Command.run("rm", "-rf", hit.data().toString());
        move(hit, disk.directory().resolve(hit.id()), hit.data());
        hit.start();
        disk.close();
        small = null;
    }

    /** Returns true if the router knows a leader. Restarts it if it has halted. */
    private static boolean follows(Stage stage, LocalRouter router) {
        if (!router.isRunning()) {
            if (!HALTED.contains(router.exitStatus())) {
                throw new IllegalStateException(
                        router.id() + " ended with " + router.exitStatus() + " on a full disk, see " + router.log());
            }
            router.start();
        }
        return stage.cluster()
                .info(router, false)
                .filter(info -> info.leader().isPresent())
                .isPresent();
    }

    @Override
    public boolean allowsOverlap() {
        return false;
    }
}
