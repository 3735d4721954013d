package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A leader that cannot reach its followers may have been replaced. A token or a cursor that it does not know may then come from the new
 * leader, so it must not refuse them with a final error.
 */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(3)
final class StaleRefusalIT {
    private static final TestIssuer ISSUER = new TestIssuer("app");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb().with(ISSUER.config());

    @Test
    void onlyAConfirmedLeaderRefusesAnUnknownTokenOrCursor() {
        LocalRouter leader = CLUSTER.leader();
        WebClient alice = WebClient.of(leader).register("alice");
        alice.send("alice", "hello").expect(201);
        String futureCursor = alice.take().text("cursor").replaceFirst("-\\w+(-\\w+)$", "-zz$1");
        String body = "{'cursor':'" + futureCursor + "'}";
        WebClient unknown = alice.as("plk_alice_" + "A".repeat(43));
        Map<String, Supplier<WebResponse>> calls = Map.of(
                "poll", () -> alice.get("/v1/inbox?after=" + futureCursor),
                "long poll", () -> alice.get("/v1/inbox?wait=30s&after=" + futureCursor),
                "ack", () -> alice.post("/v1/inbox/ack", body),
                "reject", () -> alice.post("/v1/inbox/reject", body),
                "API token", () -> unknown.get("/v1/inbox"),
                "JWT", () -> alice.as(ISSUER.valid("alice")).get("/v1/inbox"));

        calls.forEach((name, call) -> assertThat(call.get().status()).as(name).isIn(401, 410));
        unknown.attach("alice").expectError("BAD_TOKEN");

        try (WebSocketClient session = unknown.webSocket()) {
            session.send("{'hello':{'protocol_version':1,'name':'alice'}}");
            session.expect("challenge");
            CLUSTER.routers().stream()
                    .filter(router -> !router.id().equals(leader.id()))
                    .forEach(CLUSTER::pause);

            session.send("{'attach':{'token':'" + unknown.token() + "'}}");
            Map<String, CompletableFuture<WebResponse>> responses = new HashMap<>();
            calls.forEach((name, call) ->
                    responses.put(name, CompletableFuture.supplyAsync(call, task -> new Thread(task).start())));

            assertSoftly(softly -> {
                responses.forEach((name, response) ->
                        softly.assertThat(response.join().status()).as(name).isEqualTo(503));
                softly.assertThat(session.next().toString()).containsAnyOf("\"retryable\":true", "going_away");
            });
        }
    }
}
