package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The web ports of three routers: the documented examples at each, and a failover. */
@Tag("parallel")
@Tag("extended")
final class WebClusterIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb();

    @TempDir
    private Path directory;

    @Test
    void theExamplesOfTheApiPageWorkAtAFollower() throws Exception {
        Tools.require("curl", "jq", "python3", "node");
        // A reader who comes from the README has already taken these names.
        WebClient.of(CLUSTER.leader()).register("alice").register("bob");
        String page = "docs/http-api.md";
        String script = "set -e\n" + blocks(page, "sh").get(0)
                + "python3 - <<'END'\n" + blocks(page, "python").get(0) + "END\n"
                + "node --input-type=module - <<'END'\n" + blocks(page, "js").get(0) + "END\n"
                + blocks("docs/services.md", "sh").get(0)
                + "echo $SAM";

        List<String> lines =
                run(CLUSTER.follower(), script).assertStatus(0).output().lines().toList();

        assertThat(lines)
                .contains("sam says build 117 is green", "rita DELIVERED", "building v1.4", "DELIVERED by rita");
        try (WebSocketClient session = WebClient.of(CLUSTER.follower()).webSocket()) {
            blocks(page, "json")
                    .get(1)
                    .replace("TOKEN", lines.get(lines.size() - 1))
                    .lines()
                    .forEach(session::send);
            assertThat(Stream.generate(session::next).limit(4).flatMap(frame -> frame.keySet().stream()))
                    .containsExactlyInAnyOrder("challenge", "attached", "deliveries", "outcomes");
        }
    }

    @Test
    @RouterProcesses(1)
    void clientsOfAFollowerLiveThroughAFailover() throws IOException {
        LocalRouter leader = CLUSTER.leader();
        WebClient carol = WebClient.of(CLUSTER.follower()).register("carol");
        WebClient dave = carol.register("dave");
        WebResponse first =
                carol.at(leader).send("dave", "one", "Idempotency-Key", "1").expect(201);
        try (EventReader events = dave.events("");
                WebSocketClient session = carol.attach("carol")) {
            assertThat(events.next("text")).isEqualTo("one");
            CompletableFuture<WebResponse> poll = dave.getLater("/v1/inbox?wait=50s&after=" + events.lastId());
            session.expect("attached");

            CLUSTER.kill(leader);

            assertThat(carol.send("dave", "one", "Idempotency-Key", "1").body()).isEqualTo(first.body());
            carol.send("dave", "two", "Idempotency-Key", "2").expect(201);
            assertThat(events.next("id", "text")).isEqualTo("carol~dave/2 two");
            assertThat(poll.join().column("items", "text")).containsExactly("two");
            session.send("{'ping':{}}");
            session.expect("pong");
            dave.acknowledge(events.lastId());
            assertThat(carol.take().column("items", "type")).containsExactly("delivered", "delivered");
        }
    }

    @Test
    void aFollowerRelaysAdministration() {
        LocalRouter follower = CLUSTER.follower();

        WebResponse done = WebClient.of(follower).post("/v1/cluster/transfer", "{'router':'" + follower.id() + "'}");

        assertThat(done.expect(200).text("leader")).isEqualTo(follower.id());
    }

    private CommandResult run(LocalRouter router, String script) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", script.replace("localhost:7421", router.webAddress()));
        shell.environment().put("no_proxy", "*");
        return CommandResult.run(shell, directory, new byte[0]);
    }

    private static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Distribution.checkout().resolve(page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
