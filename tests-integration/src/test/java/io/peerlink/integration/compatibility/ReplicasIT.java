package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.torture.plant.Rules;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants a diverged router, to show that the final checks of {@link RollingUpgrade} can fail. */
@Tag("long")
@RouterProcesses(3)
final class ReplicasIT {
    private static final String CONFIG = "raft { election-timeout-min = 1s, election-timeout-max = 2s }";

    @Test
    void aDivergedRouterFailsBothChecks(@TempDir Path directory) {
        String agent = String.join(" ", Rules.jvmOption(List.of(Rules.script("diverged.btm"))));
        RouterPlacement healthy = RouterPlacement.LOOPBACK;
        RouterPlacement diverged = new RouterPlacement(healthy.host(), List.of(), Map.of("PEERLINK_JAVA_OPTS", agent));
        try (LocalCluster cluster =
                LocalCluster.prepare(Distribution.home(), directory, List.of(diverged, healthy, healthy), CONFIG)) {
            Clusters.start(cluster);
            // The routers' own comparison needs a row with a time in it.
            PeerLinkClient.builder()
                    .servers(cluster.servers())
                    .identity(Identity.generate("alice"))
                    .build()
                    .connect()
                    .close();
            Replicas replicas = new Replicas(cluster);

            assertThatThrownBy(replicas::assertEqualDigests).hasMessageContaining("the routers' digests");
            awaitLogCheckFailure(replicas, "does not match any majority");

            cluster.router("n3").kill();
            awaitLogCheckFailure(replicas, "states differ and no majority is known");
        }
    }

    private static void awaitLogCheckFailure(Replicas replicas, String report) {
        await(report)
                .untilAsserted(() ->
                        assertThatThrownBy(replicas::assertNoDivergenceLogged).hasMessageContaining(report));
    }
}
