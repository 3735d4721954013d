package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.torture.environment.Environment.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Cuts the links between one router and the others, with {@code links.btm}. Raft, relayed calls and client connections still work. */
final class CutLinks implements Fault {
    private static final String OBSERVED = "cut-observed";

    private List<Path> switches = List.of();

    @Override
    public String name() {
        return "cut-links";
    }

    @Override
    public Optional<Need> needs() {
        return Optional.of(Need.LINKS);
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return stage.followerObstacle();
    }

    @Override
    public void inject(Stage stage, Random random) {
        LocalRouter victim = stage.anyRouter(random);
        Path directory = stage.ground().linkSwitches();
        switches = List.of(directory.resolve("cut-from-" + victim.pid()), directory.resolve("cut-to-" + victim.id()));
        try {
            Files.deleteIfExists(directory.resolve(OBSERVED));
            for (Path file : switches) {
                Files.createFile(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean verify(Stage stage) {
        return Files.exists(stage.ground().linkSwitches().resolve(OBSERVED));
    }

    /** Ranges from a short interruption to long enough for a router to become stale. */
    @Override
    public Duration hold(Random random) {
        return Duration.ofMillis(500 + random.nextInt(10_000));
    }

    @Override
    public void heal(Stage stage) {
        try {
            for (Path file : switches) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
