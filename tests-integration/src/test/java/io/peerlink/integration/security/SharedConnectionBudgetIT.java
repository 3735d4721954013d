package io.peerlink.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.DeliveryLedger;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code limits.sessions} bounds the sessions, so they must not use up the memory budget for unfinished requests. */
@Tag("parallel")
@Tag("extended")
final class SharedConnectionBudgetIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().with("connections.half-request-bytes = 256 KiB");

    @Test
    void idleSessionsOnSharedConnectionsEvictNobody() {
        List<TestPeer> peers = new ArrayList<>();
        try {
            for (int i = 0; i < 80; i++) {
                peers.add(new TestPeer("idle-" + i, CLUSTER.servers(), new DeliveryLedger()));
            }
            assertThat(Scrape.of(CLUSTER.leader())
                            .value("peerlink_connections_refused_total{reason=\"half_requests\"}"))
                    .isZero();
            assertThat(CLUSTER.info(CLUSTER.leader()).sessions()).isEqualTo(peers.size());
        } finally {
            peers.forEach(TestPeer::close);
        }
    }
}
