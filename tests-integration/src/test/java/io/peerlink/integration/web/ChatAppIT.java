package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.Tools;
import io.peerlink.net.LocalPorts;
import io.peerlink.testkit.TestRouter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chat app in Chromium. The tests are in {@code tests-integration/js/app}. */
@Tag("extended")
final class ChatAppIT {
    private static final String PROVIDER_ISS = "http://127.0.0.1:" + LocalPorts.reserve();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb().with("""
            access.issuers += { name = club, isolated = true, join-public-groups = true, manage-rooms = true
              sends-per-minute = 0
              iss = "%s", sign-in { client-id = peerlink, label = "Club login" } }
            web.origins = ["*"]
            retention.history = 3650d
            limits.registrations-per-second = 10000
            """.formatted(PROVIDER_ISS));

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireTools() {
        NodeTests.require();
        Tools.require("chromium");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "signing-in.js",
                "changing-users.js",
                "writing.js",
                "composing.js",
                "reading.js",
                "reading-model.js",
                "places.js",
                "rooms.js"
            })
    void membersUseEveryPart(String file) throws Exception {
        run(file, Map.of());
    }

    @Test
    @RouterProcesses(1)
    void aConversationSurvivesALeaderKill() throws Exception {
        LocalRouter leader = CLUSTER.leader();

        run("failover.js", Map.of("LEADER_PID", String.valueOf(leader.pid())));

        assertThat(leader.isRunning()).isFalse();
    }

    @Test
    void aProviderSignsAVisitorIn() throws Exception {
        run("provider.js", Map.of("PROVIDER_ISS", PROVIDER_ISS));
    }

    @Test
    void aSignInOutlastsAnEmptyClusterAtTheSameAddress() throws Exception {
        try (TestRouter empty = TestRouter.start("access.issuers += { name = club, sign-in {} }")) {
            run("other-cluster.js", Map.of("EMPTY_URL", empty.webAddress().toString()));
        }
    }

    @Test
    void aPageOnAnotherOriginEmbedsARoom() throws Exception {
        run("embedding.js", Map.of());
    }

    @Test
    void hostileTextsStayText() throws Exception {
        run("hostile.js", Map.of());
    }

    @Test
    @Tag("long")
    void aLargeChannelOpensAndScrollsWithinBounds() throws Exception {
        run("scale.js", Map.of())
                .lines()
                .filter(line -> line.contains("measured:"))
                .forEach(System.out::println);
    }

    private String run(String file, Map<String, String> variables) throws IOException, InterruptedException {
        String leader = CLUSTER.leader().id();
        Map<String, String> environment = new HashMap<>(variables);
        environment.put(
                "ROUTER_URLS",
                CLUSTER.routers().stream()
                        .sorted(Comparator.comparing(router -> !router.id().equals(leader)))
                        .map(router -> "http://" + router.webAddress())
                        .collect(Collectors.joining(" ")));
        return NodeTests.run("app/" + file, directory, environment);
    }
}
