package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.torture.environment.RouterFiles;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Wipes a follower's disk. The router must refuse to start under its old id. It must rejoin and catch up under a new id at the same
 * addresses, by the documented procedure.
 */
final class WipedRouter implements Fault {
    private static final int START_REFUSED = 4;

    private @Nullable LocalRouter successor;

    @Override
    public String name() {
        return "wiped-router";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return stage.followerObstacle();
    }

    @Override
    public void inject(Stage stage, Random random) {
        LocalRouter lost = stage.someFollower(random);
        lost.kill();
        stage.mayHalt().add(lost);
        RouterFiles.delete(lost.data());
        lost.start();
        if (lost.exitStatus() != START_REFUSED) {
            throw new IllegalStateException("wiped router " + lost.id() + " ended with " + lost.exitStatus()
                    + ", it should have been refused, see " + lost.log());
        }
        stage.cluster().forget(lost);
        LocalRouter newcomer = stage.cluster().prepareSuccessor(lost, Members.freshId(stage));
        successor = newcomer;
        Members.join(stage, newcomer);
        Members.retryUntilDone(stage.cluster().servers(), admin -> admin.replace(lost.id(), Members.address(newcomer)));
    }

    /** Checks that the replacement has caught up. */
    @Override
    public boolean verify(Stage stage) {
        LocalRouter newcomer = successor;
        return newcomer != null && Members.hasCaughtUp(stage, newcomer);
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
