package io.peerlink.integration.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The router closes a connection at its maximum age, and the client resumes its session. */
@Tag("parallel")
@Tag("long")
final class ConnectionAgeIT {
    private static final String CLOSED = "peerlink_connections_refused_total{reason=\"age\"}";

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().with("connections.age = 1s");

    @Test
    void clientResumesAfterItsConnectionReachesTheMaximumAge() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "age")) {
            await("all six have lost their connection, which they share")
                    .until(() -> load.peers().allMatch(peer -> peer.losses() > 0));
            load.awaitMore(20);
            load.finish();
        }
        assertThat(Scrape.of(CLUSTER.leader()).value(CLOSED)).isPositive();
    }
}
