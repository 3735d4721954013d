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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A small file system that holds the data of some routers while a fault fills it. */
record SmallVolume(Stage stage, List<LocalRouter> routers, Disk disk) {
    /** The exit codes CANNOT_APPLY, LOG_CLOSED and LOG_NOT_WRITTEN. */
    private static final List<Integer> HALTED = List.of(70, 71, 72);

    private static final long ROOM = 96L << 20;
    private static final int PIECE = 1 << 16;

    static Optional<String> obstacle() {
        return Command.obstacle("mount", "umount", "cp", "sync");
    }

    /** Restarts the routers on a new volume. It has room for each to receive a checkpoint. */
    static SmallVolume moveOnto(Stage stage, List<LocalRouter> routers) {
        routers.forEach(LocalRouter::kill);
        long bytes = routers.stream()
                .mapToLong(router -> 2 * size(router.data()) + ROOM)
                .sum();
        Disk disk = stage.ground().smallDisk(bytes);
        stage.mayHalt().addAll(routers);
        routers.forEach(router -> move(router, router.data(), disk.directory().resolve(router.id())));
        stage.restoreCluster();
        return new SmallVolume(stage, routers, disk);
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

    private Path ballast() {
        return disk.directory().resolve("ballast");
    }

    /** Takes all free space, and returns true if none is left. A router can free some at any time, such as that of a partial checkpoint. */
    boolean fill() {
        byte[] piece = new byte[PIECE];
        try (OutputStream out =
                Files.newOutputStream(ballast(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                out.write(piece);
            }
        } catch (IOException e) {
            return disk.room() == 0;
        }
    }

    void free() {
        for (LocalRouter router : routers) {
            System.out.println("full disk: " + router.id()
                    + (router.isRunning() ? " lived on" : " ended with " + router.exitStatus()));
        }
        try {
            Files.delete(ballast());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot free " + disk.directory(), e);
        }
    }

    /** Waits until the routers work on the freed volume, and then restarts them in their own directories. */
    void moveBack() {
        // A write that failed on the full disk may halt a router even after the space is freed.
        Waiting.until("the routers on the freed disk follow a leader", stage.scaled(Stage.RECOVERY_LIMIT), () -> {
            routers.forEach(SmallVolume::restartIfHalted);
            return routers.stream().allMatch(stage::followsLeader);
        });
        stage.restoreCluster();
        routers.forEach(LocalRouter::kill);
        for (LocalRouter router : routers) {
            Command.run("rm", "-rf", router.data().toString());
            move(router, disk.directory().resolve(router.id()), router.data());
        }
        routers.forEach(LocalRouter::start);
        disk.close();
    }

    private static void restartIfHalted(LocalRouter router) {
        if (!router.isRunning()) {
            if (!HALTED.contains(router.exitStatus())) {
                throw new IllegalStateException(
                        router.id() + " ended with " + router.exitStatus() + " after a full disk, see " + router.log());
            }
            router.start();
        }
    }
}
