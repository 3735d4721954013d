package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The JavaScript client's timeline on several devices. The tests are in {@code tests-integration/js}. */
@Tag("long")
@RouterProcesses(1)
final class TimelineIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with(SHOP.config("sends-per-minute = 600"))
            .with("retention { history = 2s, max = 1h }")
            .with("webhooks.allow = [\"https://hooks.invalid\"]");

    @TempDir
    private Path directory;

    @Test
    void catchingUpIsCheapAndTheChatMethodsWork() throws Exception {
        run("timeline/features.js", CLUSTER.leader());
    }

    @Test
    void devicesConvergeOnTheHistory() throws Exception {
        run("timeline/devices.js", CLUSTER.leader());
    }

    @Test
    void windowsConvergeAcrossALeaderKill() throws Exception {
        Tools.require("chromium");
        LocalRouter leader = CLUSTER.leader();

        run("browser/timeline.js", leader);

        assertThat(leader.isRunning()).isFalse();
    }

    private void run(String file, LocalRouter leader) throws IOException, InterruptedException {
        String urls = CLUSTER.routers().stream()
                .sorted(Comparator.comparing(router -> !router.id().equals(leader.id())))
                .map(router -> "http://" + router.webAddress())
                .collect(Collectors.joining(" "));
        NodeTests.run(
                file,
                directory,
                Map.of(
                        "ROUTER_URLS",
                        urls,
                        "LIMITED_JWT",
                        SHOP.valid("limited"),
                        "LEADER_PID",
                        String.valueOf(leader.pid())));
    }
}
