package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Fills a router's disk completely, and later frees the space. A leader refuses messages before the disk is full. A router that cannot
 * write halts, and is restarted.
 */
final class DiskFull implements Fault {
    private Optional<SmallVolume> volume = Optional.empty();

    @Override
    public String name() {
        return "disk-full";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return SmallVolume.obstacle();
    }

    @Override
    public void inject(Stage stage, Random random) {
        LocalRouter chosen = random.nextBoolean() ? stage.leader() : stage.anyRouter(random);
        volume = Optional.of(SmallVolume.moveOnto(stage, List.of(chosen)));
    }

    @Override
    public boolean verify(Stage stage) {
        return volume.orElseThrow().fill();
    }

    /** Long enough for the router to attempt a checkpoint, which needs space. */
    @Override
    public Duration hold(Random random) {
        return Duration.ofMillis(2_000 + random.nextInt(8_000));
    }

    @Override
    public void heal(Stage stage) {
        volume.orElseThrow().free();
        volume.orElseThrow().moveBack();
    }

    @Override
    public boolean allowsOverlap() {
        return false;
    }
}
