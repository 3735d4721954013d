package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/**
 * Fills the disk of all routers and stops the leader, so that the others cannot store their votes. Every router must start again once
 * there is space.
 */
final class DiskFullElection implements Fault {
    /** Longer than the election timeout. */
    private static final Duration ELECTION_TIME = Duration.ofSeconds(5);

    private Optional<SmallVolume> volume = Optional.empty();

    @Override
    public String name() {
        return "disk-full-election";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return SmallVolume.obstacle().or(() -> LaggingFollower.obstacle(stage));
    }

    @Override
    public void inject(Stage stage, Random random) {
        SmallVolume shared = SmallVolume.moveOnto(stage, stage.cluster().routers());
        volume = Optional.of(shared);
        LocalRouter leader = stage.leader();
        Optional<ProcessHandle> process = ProcessHandle.of(leader.pid());
        Waiting.until("the disk is full", Stage.RECOVERY_LIMIT, shared::fill);
        // After SIGTERM, the leader transfers its leadership. After SIGKILL, the followers start the election.
        process.ifPresent(random.nextBoolean() ? ProcessHandle::destroy : ProcessHandle::destroyForcibly);
        long end = System.nanoTime() + ELECTION_TIME.toNanos();
        Waiting.until(
                leader.id() + " exits",
                Stage.RECOVERY_LIMIT,
                () -> shared.fill() && !leader.isRunning() && System.nanoTime() > end);
    }

    @Override
    public boolean verify(Stage stage) {
        return volume.orElseThrow().fill();
    }

    @Override
    public Duration hold(Random random) {
        return Duration.ZERO;
    }

    @Override
    public void heal(Stage stage) {
        // A router that lived on could repair its files with its next vote.
        stage.cluster().routers().forEach(LocalRouter::kill);
        volume.orElseThrow().free();
        stage.cluster().routers().stream()
                .filter(router -> Signals.explains(router.exitStatus()))
                .forEach(LocalRouter::start);
        volume.orElseThrow().moveBack();
    }
}
