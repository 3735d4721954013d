package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stops a follower until the others have purged the entries that it needs. It is then killed while it receives a checkpoint, and restarted.
 */
final class SnapshotUnderKill implements Fault {
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?([0-9]+)(?:-[0-9]+)?");
    private static final int ROUNDS_MAX = 40;

    private @Nullable LocalRouter victim;
    private boolean killed;

    @Override
    public String name() {
        return "snapshot-under-kill";
    }

    @Override
    public Optional<String> obstacle(Stage stage) {
        return stage.cluster().routers().size() < 3 ? Optional.of("the others must be a majority") : Optional.empty();
    }

    @Override
    public void inject(Stage stage, Random random) {
        killed = false;
        LocalRouter chosen = stage.someFollower(random);
        victim = chosen;
        chosen.kill();
        long known = stage.cluster()
                .info(stage.leader(), false)
                .map(info -> info.log().committed())
                .orElse(Long.MAX_VALUE);
        dropLog(stage, stage.others(chosen), known);
        Set<Path> received = receiving(chosen);
        chosen.start();
        Waiting.until(
                chosen.id() + " receives a checkpoint",
                Stage.RECOVERY_LIMIT,
                () -> !received.containsAll(receiving(chosen)));
        Waiting.pass(Duration.ofMillis(random.nextInt(100)));
        chosen.kill();
        killed = true;
        chosen.start();
        // A restart and a checkpoint transfer can each take 20 s on a busy machine. Wait for them here, so that the
        // time limit of verify()
        // covers only the catch-up.
        Waiting.until(
                chosen.id() + " installs a checkpoint",
                Stage.RECOVERY_LIMIT,
                () -> stage.cluster()
                        .info(chosen, false)
                        .filter(info -> info.log().applied() > known)
                        .isPresent());
    }

    /**
     * Makes the routers purge the log entry at this index. Ratis purges whole segments, and each term starts a new segment, so this method
     * transfers the leadership repeatedly.
     */
    private static void dropLog(Stage stage, List<LocalRouter> routers, long index) {
        for (int i = 0; i < ROUNDS_MAX; i++) {
            if (routers.stream().allMatch(router -> firstIndex(router) > index + 1)) {
                return;
            }
            Members.retryUntilDone(stage.cluster().servers(), admin -> admin.transferLeadership(Optional.empty()));
            Waiting.pass(Duration.ofSeconds(1));
            for (LocalRouter router : routers) {
                Members.retryUntilDone(stage.cluster().servers(), admin -> admin.checkpoint(router.clientAddress()));
            }
        }
        throw new IllegalStateException("the log up to " + index + " is never dropped");
    }

    private static long firstIndex(LocalRouter router) {
        return listing(router, "current").stream()
                .map(path -> SEGMENT.matcher(path.getFileName().toString()))
                .filter(Matcher::matches)
                .mapToLong(segment -> Long.parseLong(segment.group(1)))
                .min()
                .orElse(0);
    }

    /**
     * Lists the directories in which Ratis assembles a received checkpoint. Ratis also moves old checkpoints there before it deletes them.
     */
    private static Set<Path> receiving(LocalRouter router) {
        Set<Path> found = listing(router, "tmp");
        found.removeIf(path -> !path.getFileName().toString().startsWith("snapshot-"));
        return found;
    }

    /** Lists one of Ratis' directories. It reads only names, because files can be deleted concurrently. */
    private static Set<Path> listing(LocalRouter router, String directory) {
        try (Stream<Path> groups = Files.list(router.data().resolve("raft"))) {
            Set<Path> found = new HashSet<>();
            for (Path place : groups.map(group -> group.resolve(directory))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.list(place)) {
                    files.forEach(found::add);
                }
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the log of " + router.id(), e);
        }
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
