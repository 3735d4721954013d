package io.peerlink.integration.membership;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import io.peerlink.integration.support.Incompressible;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.integration.support.ThrottledLink;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A router is replaced under steady load, over a link on which the checkpoint transfer outlasts the retained log. The class
 * runs alone, because it expects a short lag.
 */
@Tag("long")
@RouterProcesses(3)
final class CatchUpIT {
    private static final int BODY_BYTES = 250_000;
    private static final int BODIES = 100;
    private static final long LINK_BYTES_PER_SECOND = 2_500_000;
    private static final long STALL_AT_BYTES = 10_000_000;
    private static final Duration STALL = Duration.ofSeconds(6);
    /** 400 KB/s fill a log segment every 5 s. The leader purges whole segments only. */
    private static final int LOAD_BODY_BYTES = 40_000;

    private static final long LOAD_PERIOD_MS = 100;

    /** The lag is measured in time, because the number of entries per second depends on the machine. */
    private static final Duration LAG_MAX = Duration.ofSeconds(3);

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofThree().with("raft { checkpoint-entries = 100, keep-entries = 50 }");

    @Test
    void aReplacementCatchesUpWithOneCheckpointTransfer() throws IOException {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (TestPeer writer = CLUSTER.peer("writer");
                TestPeer absent = CLUSTER.peer("absent");
                SteadyLoad load = SteadyLoad.start(CLUSTER, "steady")) {
            absent.leave();
            for (int i = 0; i < BODIES; i++) {
                writer.client().sendAsync(message(BODY_BYTES)).join();
            }
            LocalRouter lost = CLUSTER.follower();
            CLUSTER.kill(lost);
            CLUSTER.forget(lost);
            LocalRouter leader = CLUSTER.leader();
            long filled = CLUSTER.info(leader).log().applied();
            LocalRouter replacement = CLUSTER.prepareSuccessor(lost, "n4");
            try (ThrottledLink link =
                    new ThrottledLink(replacement.raftAddress(), LINK_BYTES_PER_SECOND, STALL_AT_BYTES, STALL)) {
                Files.writeString(
                        replacement.config(),
                        Files.readString(replacement.config()).replace(replacement.raftAddress(), link.address())
                                + "\npeerlink.bind-host = \"127.0.0.1\"\n");
                replacement.join();
                await("the replacement answers and a checkpoint holds all bodies")
                        .until(() -> CLUSTER.find(replacement).isPresent()
                                && CLUSTER.info(leader).log().checkpoint() >= filled);
                Future<?> bulk = timer.scheduleAtFixedRate(
                        () -> writer.client()
                                .sendAsync(message(LOAD_BODY_BYTES))
                                .join(),
                        0,
                        LOAD_PERIOD_MS,
                        TimeUnit.MILLISECONDS);

                new ClusterAdmin(CLUSTER.servers(), PATIENCE)
                        .replace(
                                lost.id(),
                                new RouterAddress(replacement.id(), replacement.clientAddress(), link.address()));
                // Each poll compares with what the leader had committed at the previous poll.
                AtomicLong committed = new AtomicLong(Long.MAX_VALUE);
                await("the replacement keeps up with the load")
                        .pollInterval(LAG_MAX)
                        .until(() -> CLUSTER.info(replacement).log().applied()
                                >= committed.getAndSet(
                                        CLUSTER.info(leader).log().committed()));

                assertThat(link.forwardedBytes()).isGreaterThan((long) BODIES * BODY_BYTES);
                assertThat(Files.readAllLines(replacement.log()))
                        .filteredOn(line -> line.contains("state opened from checkpoint"))
                        .hasSize(1);
                assertThat(bulk.cancel(false))
                        .as("the bulk load was still running")
                        .isTrue();
                load.finish();
                CLUSTER.awaitEqualContent();
            }
        } finally {
            timer.shutdownNow();
        }
    }

    private static OutgoingMessage message(int bytes) {
        return OutgoingMessage.bytes("absent", Incompressible.bytes(bytes), "application/octet-stream");
    }
}
