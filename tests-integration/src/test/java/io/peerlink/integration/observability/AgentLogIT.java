package io.peerlink.integration.observability;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The router logs the program that a client names in its Hello frame. */
@Tag("parallel")
@Tag("extended")
final class AgentLogIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne();

    @Test
    void eachAgentIsLoggedOnceOnOneShortLine() throws IOException {
        attach("alice", "billing/1.4");
        attach("bob", "billing/1.4");
        attach("carol", "billing/2\nforged line" + "x".repeat(500));

        assertThat(Files.readAllLines(CLUSTER.leader().log()))
                .filteredOn(line -> line.contains("billing/") || line.contains("forged"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("alice", "\"billing/1.4\""),
                        second -> assertThat(second)
                                .contains("carol", "billing/2?forged line")
                                .hasSizeLessThan(300));
    }

    private static void attach(String name, String agent) {
        PeerLinkClient.builder()
                .servers(CLUSTER.servers())
                .identity(Identity.generate(name))
                .agent(agent)
                .connectTimeout(PATIENCE)
                .build()
                .connect()
                .close();
    }
}
