package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.HistoryPage;
import io.peerlink.client.MessageId;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An isolated leader must assume that the others have elected a new leader and acknowledged further messages. */
@Tag("extended")
@RouterProcesses(3)
final class IsolatedLeaderIT {
    private static final int PAGE = 10;
    /** Longer than the delay of a client's confirmations. */
    private static final Duration QUIET = Duration.ofMillis(500);

    /** Ticks are rare, so that the idle cluster commits almost nothing. */
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().with("tick = 5s");

    @Test
    void answersNoQueryAndStepsDown() {
        try (TestPeer alice = CLUSTER.peer("alice");
                TestPeer bob = CLUSTER.peer("bob")) {
            MessageId known = alice.sent("bob");
            LocalRouter leader = CLUSTER.leader();
            List<LocalRouter> followers = CLUSTER.routers().stream()
                    .filter(router -> !router.id().equals(leader.id()))
                    .toList();
            awaitQuiet(leader);
            CLUSTER.pause(followers.get(0));
            // The remaining follower confirms the leadership for this query. Nothing is committed between this query
            // and the next.
            history(alice, known).join();
            CLUSTER.pause(followers.get(1));

            CompletableFuture<HistoryPage> unproven = history(alice, known);
            await("the leader steps down").until(() -> CLUSTER.info(leader).role() != RouterInfo.Role.LEADER);
            assertThat(unproven)
                    .as("a query whose leadership check cannot succeed")
                    .isNotDone();
            await("clients look for another leader").until(() -> alice.losses() > 0 && bob.losses() > 0);

            followers.forEach(CLUSTER::resume);
            assertThat(unproven.join().messages()).hasSize(1);
        }
    }

    private static void awaitQuiet(LocalRouter leader) {
        AtomicLong before = new AtomicLong();
        await("nothing more is committed").pollInterval(QUIET).until(() -> {
            long now = CLUSTER.info(leader).log().committed();
            return before.getAndSet(now) == now;
        });
    }

    private static CompletableFuture<HistoryPage> history(TestPeer peer, MessageId message) {
        return peer.client().history(message.conversation(), 0, PAGE);
    }
}
