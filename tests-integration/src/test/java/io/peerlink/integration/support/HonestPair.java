package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.client.MessageId;
import io.peerlink.client.Receipt;
import io.peerlink.client.admin.RouterInfo;
import java.util.List;

/** Two well-behaved peers that share a router with misbehaving clients, and an offline peer as a target for harmless sends. */
public final class HonestPair implements AutoCloseable {
    private final List<TestPeer> peers;
    private final List<TestCluster> clusters;

    private HonestPair(List<TestPeer> peers, List<TestCluster> clusters) {
        this.peers = peers;
        this.clusters = clusters;
    }

    /** Returns a placeholder for use before the cluster starts. */
    public static HonestPair none() {
        return new HonestPair(List.of(), List.of());
    }

    public static HonestPair attach(TestCluster cluster) {
        cluster.peer("honest-sink").leave();
        return new HonestPair(List.of(cluster.peer("honest-alice"), cluster.peer("honest-bob")), List.of(cluster));
    }

    /** Asserts that the pair still exchanges messages without having reconnected, and that every router responds with an unchanged role. */
    public void assertTalk() {
        assertHearEachOther();
        clusters.forEach(cluster -> cluster.routers().forEach(router -> {
            assertThat(router.isRunning()).as(router.id() + " runs").isTrue();
            assertThat(cluster.info(router).role()).isNotEqualTo(RouterInfo.Role.STARTING);
        }));
    }

    /** Like {@link #assertTalk}, but without the status queries. Use it when a router is at its connection limit. */
    void assertHearEachOther() {
        TestPeer alice = peers.get(0);
        TestPeer bob = peers.get(1);
        MessageId sent = alice.sent(bob.name());
        await().atMost(PATIENCE).until(() -> alice.hasReceipt(Receipt.Kind.DELIVERED, bob.name(), sent));
        assertThat(bob.messages()).contains(sent);
        for (TestPeer peer : peers) {
            assertThat(peer.troubles()).isEmpty();
            assertThat(peer.losses()).as("connections lost by " + peer.name()).isZero();
        }
    }

    @Override
    public void close() {
        peers.forEach(TestPeer::close);
    }
}
