package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The orders of the marketplace example, in two browsers. */
@Tag("long")
@RouterProcesses(1)
final class MarketExampleIT {
    private static final MarketExample MARKET = new MarketExample();

    @RegisterExtension
    static final TestCluster CLUSTER = MARKET.newCluster();

    @Test
    void twoUsersTradeAcrossALeaderKill(@TempDir Path directory) throws Exception {
        assertThat(MARKET.run("browser/market.js", CLUSTER, directory)).contains("push to bob: ");
    }
}
