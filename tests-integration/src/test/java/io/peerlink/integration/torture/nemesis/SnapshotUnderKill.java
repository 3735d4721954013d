package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stops a follower until the others have purged the entries that it needs. It is then killed while it receives a checkpoint, and restarted.
 */
final class SnapshotUnderKill implements Fault {
    private @Nullable LocalRouter victim;
    private boolean killed;

    @Override
    public String name() {
        return "snapshot-under-kill";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return LaggingFollower.obstacle(stage);
    }

    @Override
    public void inject(Stage stage, Random random) {
        killed = false;
        LocalRouter chosen = stage.someFollower(random);
        victim = chosen;
        LaggingFollower lagging = LaggingFollower.make(stage, chosen);
        Set<Path> received = RaftFiles.receiving(chosen);
        chosen.start();
        Waiting.until(
                chosen.id() + " receives a checkpoint",
                Stage.RECOVERY_LIMIT,
                () -> !received.containsAll(RaftFiles.receiving(chosen)));
        Waiting.pass(Duration.ofMillis(random.nextInt(100)));
        chosen.kill();
        killed = true;
        chosen.start();
        // A restart and a checkpoint transfer can each take 20 s on a busy machine. Wait for them here, so that the
        // time limit of verify() covers only the catch-up.
        Waiting.until(chosen.id() + " installs a checkpoint", Stage.RECOVERY_LIMIT, () -> lagging.hasInstalled(stage));
    }

    /** Checks that the follower caught up despite the interrupted transfer. */
    @Override
    public boolean verify(Stage stage) {
        LocalRouter hit = victim;
        return hit != null && killed && Members.hasCaughtUp(stage, hit);
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ZERO;
    }

    @Override
    public void heal(Stage stage) {
        stage.checkAlive();
    }
}
