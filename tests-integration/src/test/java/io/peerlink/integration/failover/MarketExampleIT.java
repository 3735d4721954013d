package io.peerlink.integration.failover;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SecretFiles;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.Tools;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The marketplace in {@code client/js/example}, started with its own command from a copy of the distribution's clients. */
@Tag("long")
@RouterProcesses(1)
final class MarketExampleIT {
    private static final Path EXAMPLE = Distribution.checkout().resolve("client/js/example");
    private static final Path SECRET_FILE = SecretFiles.create();
    private static final int PORT = LocalPorts.reserve();
    private static final String ADDRESS = "http://127.0.0.1:" + PORT;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with("webhooks.allow = [\"" + ADDRESS + "\"]")
            .with("web.origins = [\"" + ADDRESS + "\"]")
            .with("access.issuers = [{ include required(file(\"" + EXAMPLE.resolve("market/issuer.conf")
                    + "\")), secret-file = \"" + SECRET_FILE + "\" }]");

    @TempDir
    private Path directory;

    @Test
    void twoUsersTradeAcrossALeaderKill() throws Exception {
        Path output = directory.resolve("output");
        Process market = start(output);
        try {
            await().atMost(LONG_PATIENCE)
                    .until(() -> !market.isAlive() || Files.readString(output).contains(ADDRESS));
            assertThat(market.isAlive())
                    .as("the example runs:%n%s", Files.readString(output))
                    .isTrue();
            LocalRouter leader = CLUSTER.leader();

            NodeTests.run(
                    "browser/market.js",
                    directory,
                    Map.of("MARKET_URL", ADDRESS, "ROUTER_URLS", "", "LEADER_PID", String.valueOf(leader.pid())));

            assertThat(leader.isRunning()).isFalse();
            assertThat(Files.readString(output)).contains("push to bob: ");
        } finally {
            market.descendants().forEach(ProcessHandle::destroyForcibly);
            market.destroyForcibly();
        }
    }

    private Process start(Path output) throws IOException, InterruptedException {
        NodeTests.require();
        Tools.require("chromium", "npm");
        Tools.require(
                Files.exists(EXAMPLE.resolve("node_modules/.bin/vite")),
                "the npm packages are not installed; run npm ci in client/js/example");
        ProcessBuilder copy = new ProcessBuilder(
                "sh",
                "-c",
                "cp -R \"$0\" client && cp -PR \"$1\" client/js/example",
                Distribution.home().resolve("client").toString(),
                EXAMPLE.resolve("node_modules").toString());
        CommandResult.run(copy, directory, new byte[0], Duration.ofMinutes(1)).assertStatus(0);

        ProcessBuilder npm = new ProcessBuilder("npm", "run", "market")
                .directory(directory.resolve("client/js/example").toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = npm.environment();
        environment.put(
                "PEERLINK_URLS",
                CLUSTER.routers().stream()
                        .map(router -> "http://" + router.webAddress())
                        .collect(Collectors.joining(",")));
        environment.put("JWT_SECRET_FILE", SECRET_FILE.toString());
        environment.put("PORT", String.valueOf(PORT));
        environment.put("PYTHON", Tools.python("httpx"));
        environment.put("npm_config_update_notifier", "false");
        return npm.start();
    }
}
