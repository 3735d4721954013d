package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The log is purged after each checkpoint, so routers recover from their own checkpoint or from the leader's. */
@Tag("parallel")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
@RouterProcesses(3)
public final class CheckpointIT {
    private static final long CHECKPOINT_ENTRIES = 100;
    private static final int SEVERAL = 4;
    private static final int LARGE_BYTES = 250_000;
    /** Ratis purges whole segments of 2 MB. This many bodies fill more than one segment. */
    private static final int BODIES_FOR_SEGMENTS = 20;

    private static final int BODIES_OF_A_ROUND = 160;
    private static final int ROUNDS_TO_100_MB = 3;
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?([0-9]+)(?:-[0-9]+)?");

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofThree().with("raft { checkpoint-entries = " + CHECKPOINT_ENTRIES + ", keep-entries = 50 }");

    @Test
    @Tag("long")
    void clusterRestartsFromItsCheckpoints() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "checkpoint")) {
            LocalRouter leader = CLUSTER.leader();
            awaitCheckpointAfter(leader, CLUSTER.info(leader).log().applied() + SEVERAL * CHECKPOINT_ENTRIES);
            CLUSTER.killAll();
            CLUSTER.startAll();
            CLUSTER.routers()
                    .forEach(router -> assertThat(CLUSTER.info(router).log().checkpoint())
                            .as("checkpoint of " + router.id() + " after the restart")
                            .isPositive());
            load.awaitMore(30);
            load.finish();
        }
        CLUSTER.awaitEqualDigests();
    }

    @Test
    void followerBehindThePurgedLogInstallsTheLeadersCheckpoint() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "install")) {
            load.awaitMore(20);
            LocalRouter away = CLUSTER.follower();
            CLUSTER.kill(away);
            LocalRouter leader = CLUSTER.leader();
            long seenByTheDead = CLUSTER.info(leader).log().applied();
            fill("install", BODIES_FOR_SEGMENTS);
            List<LocalRouter> others = CLUSTER.routers().stream()
                    .filter(router -> !router.id().equals(away.id()))
                    .toList();
            others.forEach(router -> await("the log of " + router.id() + " is cut beyond " + seenByTheDead)
                    .until(() -> firstLogIndex(router) > seenByTheDead));
            CLUSTER.start(away);
            load.awaitMore(30);
            load.finish();
        }
        CLUSTER.awaitEqualDigests();
    }

    /**
     * Replaces a lost disk by the documented procedure, with 100 MB of state that the log no longer holds. It runs last, because digests of
     * 100 MB would add many seconds to each later test.
     */
    @Test
    @Tag("long")
    @Order(Integer.MAX_VALUE)
    void replacedRouterCatchesUpWith100Megabytes() {
        for (int round = 0; round < ROUNDS_TO_100_MB; round++) {
            fill("wiped" + round, BODIES_OF_A_ROUND);
        }
        LocalRouter lost = CLUSTER.follower();
        CLUSTER.kill(lost);
        CLUSTER.forget(lost);
        await("the leader's log is purged").until(() -> firstLogIndex(CLUSTER.leader()) > 0);
        long start = System.nanoTime();
        LocalRouter newcomer = CLUSTER.prepareSuccessor(lost, "n4");
        newcomer.join();
        await("the new router answers").until(() -> CLUSTER.find(newcomer).isPresent());
        new ClusterAdmin(CLUSTER.servers(), PATIENCE)
                .replace(lost.id(), new RouterAddress(newcomer.id(), newcomer.clientAddress(), newcomer.raftAddress()));
        await("the new router has caught up")
                .until(() -> CLUSTER.info(newcomer).log().applied()
                        >= CLUSTER.info(CLUSTER.leader()).log().committed());
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        System.out.println("rejoin with 100 MB, the start of the process included: " + took.toMillis() + " ms");

        assertThat(CLUSTER.info(newcomer).log().checkpoint())
                .as("where the new router began")
                .isPositive();
        CLUSTER.awaitEqualContent();
    }

    private static void fill(String prefix, int bodies) {
        try (TestPeer writer = CLUSTER.peer(prefix + "-writer");
                TestPeer absent = CLUSTER.peer(prefix + "-absent")) {
            absent.leave();
            Random bytes = new Random(prefix.hashCode());
            CompletableFuture.allOf(Stream.generate(() -> body(prefix + "-absent", bytes))
                            .limit(bodies)
                            .map(writer.client()::sendAsync)
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
    }

    /** Returns a message with an incompressible body. */
    private static OutgoingMessage body(String to, Random random) {
        byte[] bytes = new byte[LARGE_BYTES];
        random.nextBytes(bytes);
        return OutgoingMessage.bytes(to, bytes, "application/octet-stream");
    }

    private static void awaitCheckpointAfter(LocalRouter router, long index) {
        await("checkpoint of " + router.id() + " beyond " + index)
                .until(() -> CLUSTER.info(router).log().checkpoint() > index);
    }

    /** Returns the first index of a router's log on disk. It reads only file names, because files can be deleted concurrently. */
    public static long firstLogIndex(LocalRouter router) throws IOException {
        Path groups = router.data().resolve("raft");
        long first = Long.MAX_VALUE;
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(groups)) {
            for (Path group : logs) {
                try (Stream<Path> segments = Files.list(group.resolve("current"))) {
                    first = Math.min(first, firstIndex(segments));
                }
            }
        }
        return first;
    }

    private static long firstIndex(Stream<Path> segments) {
        return segments.map(file -> SEGMENT.matcher(String.valueOf(file.getFileName())))
                .filter(Matcher::matches)
                .mapToLong(segment -> Long.parseLong(segment.group(1)))
                .min()
                .orElseThrow();
    }
}
