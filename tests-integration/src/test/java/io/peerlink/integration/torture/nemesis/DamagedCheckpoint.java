package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.torture.environment.RouterFiles;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Damages a table file in the leader's checkpoint, and starts a follower that needs this checkpoint. The leader must halt, and the follower
 * must catch up from the next leader. The damaged router is then replaced by the documented procedure.
 */
final class DamagedCheckpoint implements Fault {
    private static final int DAMAGED = 74;
    private static final int DAMAGED_BYTES = 11;

    /** The follower can get an intact checkpoint, if the leader changes or has just taken a new one. */
    private static final int TRIES = 3;

    private @Nullable LocalRouter sender;
    private @Nullable LocalRouter receiver;

    @Override
    public String name() {
        return "damaged-checkpoint";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return LaggingFollower.obstacle(stage);
    }

    @Override
    public void inject(Stage stage, Random random) {
        for (int i = 0; i < TRIES; i++) {
            LaggingFollower lagging = LaggingFollower.make(stage, stage.someFollower(random));
            LocalRouter leader = stage.leader();
            sender = leader;
            receiver = lagging.router();
            stage.mayHalt().add(leader);
            offerDamage(stage, leader, lagging);
            Waiting.until(lagging.router().id() + " installs a checkpoint", Stage.RECOVERY_LIMIT, () -> {
                stage.checkBystanders();
                return lagging.hasInstalled(stage);
            });
            if (!leader.isRunning()) {
                return;
            }
            System.out.println(name() + ": " + leader.id() + " did not send its damaged checkpoint");
            heal(stage);
        }
        throw new IllegalStateException("no leader halted on its damaged checkpoint");
    }

    /** Starts the follower, and damages each new checkpoint of the leader until one of the two routers has reacted. */
    private static void offerDamage(Stage stage, LocalRouter leader, LaggingFollower lagging) {
        Set<Checkpoint> damaged = new HashSet<>();
        damageNewest(leader, damaged);
        lagging.router().start();
        Waiting.until(leader.id() + " sends a checkpoint", Stage.RECOVERY_LIMIT, () -> {
            damageNewest(leader, damaged);
            stage.checkBystanders();
            return !leader.isRunning()
                    || newest(lagging.router())
                            .filter(received -> received.position().index() > lagging.known())
                            .isPresent();
        });
    }

    private static Optional<Checkpoint> newest(LocalRouter router) {
        try {
            return RaftFiles.directory(router, "sm")
                    .flatMap(
                            checkpoints -> Checkpoint.list(checkpoints).stream().findFirst());
        } catch (CheckpointException e) {
            // Ratis replaces the directory when it installs a checkpoint.
            return Optional.empty();
        }
    }

    private static void damageNewest(LocalRouter router, Set<Checkpoint> damaged) {
        newest(router).filter(damaged::add).ifPresent(checkpoint -> {
            // The last table, so that the follower has accepted other files before.
            String name = checkpoint.tables().stream()
                    .map(Checkpoint.Content::name)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            damage(checkpoint.directory().resolve(name), router.data().resolveSibling("damaged-table"));
        });
    }

    /** Replaces the file with a damaged copy. The live database has a hard link to the original, and would find the damage first. */
    private static void damage(Path table, Path scratch) {
        try {
            byte[] bytes = Files.readAllBytes(table);
            for (int i = 0; i < DAMAGED_BYTES; i++) {
                bytes[bytes.length / 2 + i] ^= (byte) 0xff;
            }
            Files.move(Files.write(scratch, bytes), table, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException e) {
            System.out.println("damaged-checkpoint: the router has retired " + table);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot damage " + table, e);
        }
    }

    @Override
    public boolean verify(Stage stage) {
        if (sender == null || receiver == null) {
            return false;
        }
        if (sender.exitStatus() != DAMAGED) {
            throw new IllegalStateException(sender.id() + " ended with " + sender.exitStatus()
                    + " on a damaged checkpoint, see " + sender.log());
        }
        return Members.hasCaughtUp(stage, receiver);
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ZERO;
    }

    /** Starts the damaged router with an empty directory and {@code join-when-empty}, and replaces it under the same id. */
    @Override
    public void heal(Stage stage) {
        if (sender == null) {
            return;
        }
        stage.cluster().forget(sender);
        RouterFiles.delete(sender.data());
        // The new configuration names the current members, which earlier faults may have replaced.
        LocalRouter empty = stage.cluster().prepareSuccessor(sender, sender.id());
        try {
            String config = Files.readString(empty.config());
            Files.writeString(empty.config(), config + "peerlink.join-when-empty = true\n");
            empty.start();
            Members.awaitAnswer(stage, empty);
            // Without the setting, wiped-router still sees its refusal.
            Files.writeString(empty.config(), config);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot edit " + empty.config(), e);
        }
        Members.retryUntilDone(stage.cluster().servers(), admin -> admin.replace(empty.id()));
    }
}
