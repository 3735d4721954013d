package io.peerlink.integration.web;

import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The web port and the JavaScript client at 64 kbit/s. {@link JavaScriptClientIT} has a scaled-down version. */
@Tag("long")
@Tag("parallel")
final class SlowLinkIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().withWeb().with("limits.body-bytes = 1 MiB");

    @Test
    void bodiesOfTheMaximumSizePassInBothDirections(@TempDir Path directory) throws Exception {
        String url = WebClient.of(CLUSTER.leader()).base();

        NodeTests.run("../../client/js/test/slow-link.js", directory, Map.of(), url, "full");
    }
}
