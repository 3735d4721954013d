package io.peerlink.integration.storage;

import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leader sends a checkpoint on a connection of its own, which must use the Raft port's TLS settings. */
@Tag("parallel")
@Tag("extended")
final class CheckpointOverTlsIT {
    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofThree().withTls().with("raft { checkpoint-entries = 100, keep-entries = 0 }");

    @Test
    void aFollowerBehindThePurgedLogCatchesUp() {
        LocalRouter away = CLUSTER.follower();
        away.stop();
        LocalRouter leader = CLUSTER.leader();
        long stoppedAt = CLUSTER.info(leader).log().committed();
        try (TestPeer alice = CLUSTER.peer("alice");
                TestPeer bob = CLUSTER.peer("bob")) {
            OutgoingMessage message = OutgoingMessage.text(bob.name(), "x".repeat(20_000));
            bob.leave();
            await().until(() -> {
                for (int i = 0; i < 20; i++) {
                    alice.client().send(message);
                }
                return CheckpointIT.firstLogIndex(leader) > stoppedAt;
            });
        }

        CLUSTER.start(away);

        CLUSTER.awaitEqualDigests();
    }
}
