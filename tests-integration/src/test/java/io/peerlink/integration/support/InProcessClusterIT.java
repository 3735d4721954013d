package io.peerlink.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Routers that share the test's JVM keep their logs and metrics apart. */
@Tag("parallel")
@Tag("extended")
final class InProcessClusterIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withOwnRatisMetrics();

    @Test
    void eachRouterWritesOnlyItsOwnLog() {
        for (LocalRouter router : CLUSTER.routers()) {
            assertThat(router.log())
                    .content()
                    .contains("router " + router.id() + " of cluster")
                    .doesNotContainPattern("router (?!" + router.id() + ")\\w+ of cluster");
        }
    }

    @Test
    void eachRouterReportsOnlyItsOwnRatisMetrics() {
        await().untilAsserted(() -> assertThat(CLUSTER.routers())
                .filteredOn(router -> Scrape.of(router).sum("ratis_log_appender_success_reply_count_total") > 0)
                .containsExactly(CLUSTER.leader()));
    }

    @Test
    void aSignalIsRefused() {
        LocalRouter leader = CLUSTER.leader();

        assertThatThrownBy(() -> CLUSTER.kill(leader)).hasMessageContaining("@RouterProcesses");
        assertThatThrownBy(() -> CLUSTER.pause(leader)).hasMessageContaining("@RouterProcesses");
    }
}
