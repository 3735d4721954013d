package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.ConnectionState;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.RawHttp;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A listener that is full, is cut off or stops leaves its clients to the voter. The order of the tests saves a restart. */
@Tag("parallel")
@Tag("extended")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RouterProcesses(2)
final class HandOverIT {
    private static final int SLOTS = 6;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withListeners(1)
            .withWeb()
            .with("raft.election-timeout-max = 2s")
            .with("prefer-listeners = true, limits.sessions = " + SLOTS + ", shutdown.drain = 8s");

    private LocalRouter voter;
    private LocalRouter listener;

    @BeforeEach
    void findRoles() {
        voter = CLUSTER.routers().get(0);
        listener = CLUSTER.routers().get(1);
    }

    @Test
    @Order(1)
    void aVoterServesSignalsOverHttpAlthoughItPrefersListeners() throws IOException {
        try (EventReader signals = WebClient.of(voter).register("watcher").signals("")) {
            assertThat(signals.next("type")).isEqualTo("watching");
        }
    }

    @Test
    @Order(2)
    void aBurstFillsTheListenerAndTheVoterAndTheRestLearnThatTheClusterIsFull(@TempDir Path home) throws Exception {
        String token = WebClient.of(voter).register("script").token();
        List<PeerLinkClient> clients = IntStream.range(0, 3 * SLOTS)
                .mapToObj(number -> PeerLinkClient.builder()
                        .servers(CLUSTER.servers())
                        .identity(Identity.generate("user-" + number))
                        .build())
                .toList();
        try {
            await().untilAsserted(() -> assertThat(clients)
                    .filteredOn(client -> client.state() == ConnectionState.ATTACHED)
                    .hasSize(2 * SLOTS));
            ProcessBuilder send = new ProcessBuilder(
                    Distribution.home().resolve("bin/peerlink").toString(),
                    "--servers=" + String.join(",", CLUSTER.servers()),
                    "--timeout=6s",
                    "send",
                    "script",
                    "hello");
            send.environment().put("PEERLINK_TOKEN", token);

            assertThat(CommandResult.run(send, home, new byte[0])
                            .assertStatus(5)
                            .errors())
                    .contains("the cluster is full", "limits.sessions")
                    .doesNotContain("majority");
            assertThat(CLUSTER.routers())
                    .extracting(router -> CLUSTER.info(router).sessions())
                    .containsOnly(SLOTS);
        } finally {
            clients.forEach(PeerLinkClient::close);
        }
    }

    @Test
    @Order(3)
    void httpCallersLeaveAListenerThatIsCutOffAsQuicklyAsSessions() throws IOException {
        Duration soon = Duration.ofSeconds(4);
        WebClient ida = WebClient.of(listener).register("ida");
        ida.post("/v1/queues", "{'name':'idle'}").expect(201);
        CompletableFuture<WebResponse> lease = later(() -> ida.post("/v1/queues/idle/leases?wait=55s", ""));
        CompletableFuture<WebResponse> send =
                later(() -> ida.post("/v1/conversations/ida/messages?wait=read&timeout=55s", "unread"));
        try (WebSocketClient session = ida.attach("ida");
                EventReader events = ida.events("");
                EventReader signals = ida.signals("")) {
            session.expect("attached");
            assertThat(events.next("text")).isEqualTo("unread");
            assertThat(signals.next("type")).isEqualTo("watching");
            await().until(() -> ida.get("/v1/queues/idle").text("workers").equals("1"));
            List<CompletableFuture<Boolean>> streams =
                    List.of(later(() -> awaitEnd(events)), later(() -> awaitEnd(signals)));

            CLUSTER.pause(voter);
            session.expect("going_away");

            assertThat(lease).succeedsWithin(soon).satisfies(response -> {
                // If the link to the voter outlasts the freshness, the listener first relays the lease, without an
                // answer.
                assertThat(response.text("code")).isIn("NOT_LEADER", "OUTCOME_UNKNOWN");
                assertThat(response.header("Connection")).isEqualTo("close");
            });
            assertThat(send).succeedsWithin(soon);
            assertThat(send.join().expect(201).text("state")).isEqualTo("SENT");
            assertThat(streams).allSatisfy(stream -> assertThat(stream).succeedsWithin(soon));
            assertThat(later(() -> ida.send("ida", "refused")))
                    .succeedsWithin(soon)
                    .satisfies(response -> response.expect(503, "NOT_LEADER"));
        }
    }

    /** A stream must end without an error event, so that its client reconnects. */
    private static boolean awaitEnd(EventReader stream) {
        assertThatThrownBy(() -> {
                    while (!stream.next("type").equals("error")) {
                        // Skip the signals.
                    }
                })
                .hasMessage("no further event");
        return true;
    }

    @Test
    @Order(4)
    void requestsInProgressFinishWithinTheDrainOrGetATrueAnswer() throws Exception {
        WebClient ann = WebClient.of(listener).register("ann");
        CompletableFuture<WebResponse> poll = ann.register("idler").getLater("/v1/inbox?wait=55s");
        WebClient bob = WebClient.of(voter).register("bob");
        WebClient eve = bob.register("eve");
        CompletableFuture<WebResponse> delivered =
                later(() -> ann.post("/v1/conversations/bob/messages?wait=delivered&timeout=55s", "one"));
        await().until(() -> bob.get("/v1/inbox").objects("items").size() == 1);
        CompletableFuture<WebResponse> answered =
                later(() -> ann.post("/v1/conversations/bob/requests?timeout=55s", "two"));
        CompletableFuture<WebResponse> undelivered =
                later(() -> ann.post("/v1/conversations/eve/messages?wait=delivered&timeout=55s", "three"));
        CompletableFuture<WebResponse> unanswered =
                later(() -> ann.post("/v1/conversations/eve/requests?timeout=55s", "four"));
        try (RawHttp upload = new RawHttp(listener)) {
            upload.write("POST /v1/conversations/eve/messages HTTP/1.1\nHost: localhost\nAuthorization: Bearer "
                    + ann.token() + "\nContent-Length: 4\n\nfi");
            await().until(() -> bob.get("/v1/inbox").objects("items").size() == 2
                    && eve.get("/v1/inbox").objects("items").size() == 2);

            ProcessHandle.of(listener.pid()).orElseThrow().destroy();
            await().until(() -> refusesConnections(listener));
            bob.take();
            bob.post("/v1/conversations/ann/messages?in_reply_to=ann~bob/2", "reply")
                    .expect(201);

            assertThat(upload.write("ve").readResponse())
                    .startsWith("HTTP/1.1 201")
                    .containsIgnoringCase("connection: close");
        }
        poll.join().expect(503, "NOT_LEADER");
        assertThat(delivered.join().expect(201).text("state")).isEqualTo("DELIVERED");
        assertThat(answered.join().expect(200).body()).contains("\"text\":\"reply\"");
        assertThat(undelivered.join().expect(201).text("state")).isEqualTo("SENT");
        assertThat(unanswered.join().expect(504, "OUTCOME_UNKNOWN").text("id")).startsWith("ann~eve/");
        assertThat(listener.exitStatus()).isEqualTo(143);
        assertThat(listener.log()).content().contains("stopped").doesNotContain("did not stop cleanly");
    }

    private static boolean refusesConnections(LocalRouter router) throws IOException {
        try {
            new RawHttp(router).close();
            return false;
        } catch (ConnectException refused) {
            return true;
        }
    }

    private static <T> CompletableFuture<T> later(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }
}
