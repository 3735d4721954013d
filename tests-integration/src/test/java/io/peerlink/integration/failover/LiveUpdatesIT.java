package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Signals keep the JavaScript client's lists and timelines current. The tests are in {@code tests-integration/js/timeline/live}. The one
 * that kills the leader runs last, which saves a restart.
 */
@Tag("extended")
@RouterProcesses(1)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LiveUpdatesIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb();

    @TempDir
    private Path directory;

    @Test
    @Order(1)
    void eventsOfOtherMembersCauseNoRequest() throws Exception {
        run("timeline/live/requests.js", CLUSTER.leader());
    }

    @Test
    @Order(2)
    void listsAndTimelinesConvergeAndNoSignalLeaks() throws Exception {
        LocalRouter leader = CLUSTER.leader();

        run("timeline/live/convergence.js", leader);

        assertThat(leader.isRunning()).isFalse();
    }

    private void run(String file, LocalRouter leader) throws IOException, InterruptedException {
        String urls = CLUSTER.routers().stream()
                .sorted(Comparator.comparing(router -> !router.id().equals(leader.id())))
                .map(router -> "http://" + router.webAddress())
                .collect(Collectors.joining(" "));
        NodeTests.run(file, directory, Map.of("ROUTER_URLS", urls, "LEADER_PID", String.valueOf(leader.pid())));
    }
}
