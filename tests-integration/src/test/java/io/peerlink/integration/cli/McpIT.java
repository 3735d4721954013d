package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.NodeTests;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The official TypeScript MCP client drives {@code peerlink mcp} processes. The tests are in {@code js/mcp}. */
@Tag("parallel")
final class McpIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    @TempDir
    private Path directory;

    @Test
    void agentsExchangeMessages() throws Exception {
        assertThat(run("messages.test.js")).contains("a request gets its reply", "survives killing the receiver");
    }

    @Test
    @Tag("long")
    void agentsWorkOnJobs() throws Exception {
        assertThat(run("jobs.test.js")).contains("the lease is extended");
    }

    @Test
    @Tag("extended")
    void theProcessFollowsTheStdioTransport() throws Exception {
        assertThat(run("process.test.js")).contains("exits when its input closes");
    }

    @Test
    @Tag("extended")
    void anAgentWaitsForTheEndOfAStream() throws Exception {
        assertThat(run("streams.test.js")).contains("a streamed message is unfinished");
    }

    private String run(String file) throws Exception {
        return NodeTests.run(
                "mcp/" + file,
                directory,
                Map.of(
                        "PEERLINK", Distribution.home().resolve("bin/peerlink").toString(),
                        "PEERLINK_SERVERS", String.join(",", ROUTER.servers()),
                        "XDG_DATA_HOME", directory.resolve("data").toString()));
    }
}
