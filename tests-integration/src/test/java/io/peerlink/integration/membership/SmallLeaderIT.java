package io.peerlink.integration.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.ThrottledLink;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader with the least memory sends checkpoints to three routers over slow links. The unsent chunks wait in its direct memory. */
@Tag("parallel")
@Tag("long")
@RouterProcesses(4)
final class SmallLeaderIT {
    private static final int BODIES = 120;
    private static final long LINK_BYTES_PER_SECOND = 2_000_000;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withListeners(3)
            .in(Map.of("PEERLINK_MEMORY", "512m"))
            .with("bind-host = \"127.0.0.1\"")
            .with("raft { checkpoint-entries = 100, keep-entries = 0 }");

    @Test
    void allTransfersFitInTheBuffersOfRaft() throws IOException {
        LocalRouter leader = CLUSTER.leader();
        List<LocalRouter> slow = CLUSTER.routers().subList(1, 4);
        slow.forEach(CLUSTER::kill);
        long checkpoint = SlowCheckpointIT.outrunTheLog(CLUSTER, leader, BODIES);
        CLUSTER.kill(leader);
        try (ThrottledLink first = link(leader, slow.get(0));
                ThrottledLink second = link(leader, slow.get(1));
                ThrottledLink third = link(leader, slow.get(2))) {
            CLUSTER.routers().forEach(LocalRouter::start);
            await().failFast(() -> assertThat(Files.readAllLines(leader.log()))
                            .filteredOn(line -> line.contains("OutOfMemoryError"))
                            .isEmpty())
                    .until(() -> slow.stream()
                            .allMatch(router -> CLUSTER.find(router)
                                    .filter(info -> info.log().applied() >= checkpoint)
                                    .isPresent()));
            assertThat(List.of(first, second, third)).allMatch(link -> link.forwardedBytes() > 16 << 20);
        }
    }

    private static ThrottledLink link(LocalRouter from, LocalRouter to) throws IOException {
        ThrottledLink link = new ThrottledLink(to.raftAddress(), LINK_BYTES_PER_SECOND, 0, Duration.ZERO);
        Files.writeString(from.config(), Files.readString(from.config()).replace(to.raftAddress(), link.address()));
        return link;
    }
}
