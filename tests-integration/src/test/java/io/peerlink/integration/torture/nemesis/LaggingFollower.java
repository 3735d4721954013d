package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A stopped follower that needs a checkpoint, because the other routers have purged the entries that it lacks.
 *
 * @param known an index that its log does not exceed
 */
record LaggingFollower(LocalRouter router, long known) {
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?([0-9]+)(?:-[0-9]+)?");
    private static final int ROUNDS_MAX = 40;

    /** Returns the reason why the cluster cannot do without a follower, or empty if it can. */
    static Optional<String> obstacle(Stage stage) {
        long voters = stage.cluster().routers().stream()
                .filter(router -> !router.isListener())
                .count();
        return voters < 3 ? Optional.of("the others must be a majority") : Optional.empty();
    }

    /** Kills the follower, and returns when the others have purged their logs. */
    static LaggingFollower make(Stage stage, LocalRouter follower) {
        follower.kill();
        long known = stage.leaderInfo().log().committed();
        dropLog(stage, stage.others(follower), known);
        return new LaggingFollower(follower, known);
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
            routers.forEach(router -> Members.checkpoint(stage, router));
        }
        throw new IllegalStateException("the log up to " + index + " is never dropped");
    }

    private static long firstIndex(LocalRouter router) {
        return RaftFiles.list(router, "current").stream()
                .map(Path::getFileName)
                .map(name -> SEGMENT.matcher(name.toString()))
                .filter(Matcher::matches)
                .mapToLong(segment -> Long.parseLong(segment.group(1)))
                .min()
                .orElse(0);
    }

    /** Returns true if the follower runs from a received checkpoint. */
    boolean hasInstalled(Stage stage) {
        return stage.cluster()
                .info(router)
                .filter(info -> info.log().applied() > known)
                .isPresent();
    }
}
