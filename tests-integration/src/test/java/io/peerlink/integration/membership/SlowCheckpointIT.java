package io.peerlink.integration.membership;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.storage.CheckpointIT;
import io.peerlink.integration.support.Incompressible;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.integration.support.ThrottledLink;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leader's only follower needs a checkpoint, over a link on which each chunk takes longer than an election timeout. */
@Tag("parallel")
@Tag("long")
@RouterProcesses(3)
final class SlowCheckpointIT {
    private static final int BODY_BYTES = 250_000;
    private static final int BODIES = 14;
    private static final long LINK_BYTES_PER_SECOND = 200_000;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .with("bind-host = \"127.0.0.1\"")
            .with("raft { checkpoint-entries = 100, keep-entries = 0 }");

    @Test
    void theFollowerIsUnreadyUntilOneTransferHasFinished() throws IOException {
        LocalRouter slow = CLUSTER.follower();
        // A router without a checkpoint restarts with nothing applied, which is another reason to be unready.
        await().until(() -> CLUSTER.info(slow).log().applied() > 1);
        new ClusterAdmin(CLUSTER.servers(), PATIENCE).checkpoint(slow.clientAddress());
        CLUSTER.kill(slow);
        LocalRouter leader = CLUSTER.leader();
        long checkpoint = outrunTheLog(CLUSTER, leader, BODIES);
        CLUSTER.killAll();

        try (ThrottledLink link = new ThrottledLink(slow.raftAddress(), LINK_BYTES_PER_SECOND, 0, Duration.ZERO)) {
            for (LocalRouter router : List.of(leader, slow)) {
                Files.writeString(
                        router.config(), Files.readString(router.config()).replace(slow.raftAddress(), link.address()));
                router.start();
            }
            await().until(() -> link.forwardedBytes() > BODY_BYTES);
            long term = CLUSTER.info(leader).term();
            SoftAssertions softly = new SoftAssertions();
            softly.assertThat(Scrape.get(slow, "/readyz").statusCode())
                    .as("readiness")
                    .isEqualTo(503);
            softly.assertThat(Scrape.of(slow).value("peerlink_raft_lag_entries"))
                    .as("lag")
                    .isPositive();

            await().until(() -> CLUSTER.info(slow).log().applied() >= checkpoint
                    || CLUSTER.info(leader).term() != term);

            softly.assertThat(CLUSTER.info(leader).term()).as("term").isEqualTo(term);
            softly.assertAll();
            await().until(() -> Scrape.get(slow, "/readyz").statusCode() == 200);
        }
    }

    /** Makes the leader purge the entries that a stopped follower needs, and returns the index of its checkpoint. */
    static long outrunTheLog(TestCluster cluster, LocalRouter leader, int bodies) {
        long needed = cluster.info(leader).log().committed() + 1;
        try (TestPeer writer = cluster.peer("writer");
                TestPeer absent = cluster.peer("absent")) {
            absent.leave();
            for (int i = 0; i < bodies; i++) {
                writer.client()
                        .send(OutgoingMessage.bytes(
                                "absent", Incompressible.bytes(BODY_BYTES), "application/octet-stream"));
            }
        }
        ClusterAdmin admin = new ClusterAdmin(cluster.servers(), PATIENCE);
        await().pollInterval(Duration.ofSeconds(1)).until(() -> {
            admin.checkpoint(leader.clientAddress());
            return CheckpointIT.firstLogIndex(leader) > needed;
        });
        return cluster.info(leader).log().checkpoint();
    }
}
