package io.peerlink.integration.torture.nemesis;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Transfers the leadership to another voter, as an operator would. */
final class TransferLeader implements Fault {
    private long termBefore;

    @Override
    public String name() {
        return "transfer-leader";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return LaggingFollower.obstacle(stage);
    }

    @Override
    public void inject(Stage stage, Random random) {
        termBefore = stage.leaderInfo().term();
        Members.retryUntilDone(stage.cluster().servers(), admin -> admin.transferLeadership(Optional.empty()));
    }

    @Override
    public boolean verify(Stage stage) {
        return stage.leaderInfo().term() > termBefore;
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ZERO;
    }

    @Override
    public void heal(Stage stage) {}
}
