package io.peerlink.integration.failover;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The channel and the photos of the marketplace example. It also runs the example's own tests, which need its build. */
@Tag("extended")
@RouterProcesses(1)
final class MarketChannelIT {
    private static final MarketExample MARKET = new MarketExample();

    @RegisterExtension
    static final TestCluster CLUSTER = MARKET.newCluster();

    @Test
    void aReplyWithAPhotoSurvivesALeaderKill(@TempDir Path directory) throws Exception {
        MARKET.run("browser/market-channel.js", CLUSTER, directory);

        ProcessBuilder tests = new ProcessBuilder("node", "--test", "client/js/example/target/market/photos.test.js");
        CommandResult.run(tests, directory, new byte[0], Duration.ofMinutes(1)).assertStatus(0);
    }
}
