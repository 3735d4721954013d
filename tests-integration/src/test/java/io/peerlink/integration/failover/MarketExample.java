package io.peerlink.integration.failover;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.SecretFiles;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.Tools;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The marketplace in {@code client/js/example}, started with its own command from a copy of the distribution's clients. */
final class MarketExample {
    private static final Path EXAMPLE = Distribution.checkout().resolve("client/js/example");

    private final Path secretFile = SecretFiles.create();
    private final int port = LocalPorts.reserve();
    private final String address = "http://127.0.0.1:" + port;

    TestCluster newCluster() {
        return TestCluster.ofThree()
                .withWeb()
                .with("webhooks.allow = [\"" + address + "\"]")
                .with("web.origins = [\"" + address + "\"]")
                .with("access.issuers = [{ include required(file(\"" + EXAMPLE.resolve("market/issuer.conf")
                        + "\")), secret-file = \"" + secretFile + "\" }]");
    }

    /** Runs a browser test that kills the leader, and returns what the example has printed. */
    String run(String test, TestCluster cluster, Path directory) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        List<String> urls = cluster.routers().stream()
                .map(router -> "http://" + router.webAddress())
                .toList();
        Process market = start(urls, directory, output);
        try {
            await().atMost(LONG_PATIENCE)
                    .until(() -> !market.isAlive() || Files.readString(output).contains(address));
            assertThat(market.isAlive())
                    .as("the example runs:%n%s", Files.readString(output))
                    .isTrue();
            LocalRouter leader = cluster.leader();

            NodeTests.run(
                    test,
                    directory,
                    Map.of(
                            "MARKET_URL", address,
                            "MARKET_HOME",
                                    directory.resolve("client/js/example").toString(),
                            "ROUTER_URLS", String.join(" ", urls),
                            "LEADER_PID", String.valueOf(leader.pid())));

            assertThat(leader.isRunning()).isFalse();
            return Files.readString(output);
        } finally {
            market.descendants().forEach(ProcessHandle::destroyForcibly);
            market.destroyForcibly();
        }
    }

    private Process start(List<String> urls, Path directory, Path output) throws IOException, InterruptedException {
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
        environment.put("PEERLINK_URLS", String.join(",", urls));
        environment.put("JWT_SECRET_FILE", secretFile.toString());
        environment.put("PORT", String.valueOf(port));
        environment.put("PYTHON", Tools.python("httpx"));
        environment.put("npm_config_update_notifier", "false");
        return npm.start();
    }
}
