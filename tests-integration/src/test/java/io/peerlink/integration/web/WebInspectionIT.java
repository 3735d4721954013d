package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The operator routes behind the console. Requests go to a follower, which relays them. */
@Tag("parallel")
@Tag("extended")
final class WebInspectionIT {
    private static final Identity OLIVE = Identity.generate("olive");
    private static final TestIssuer ISSUER = new TestIssuer("app");
    private static final String BODY = "confidential-body";
    private static final String HEADER = "confidential-header";

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofThree().withWeb().operatedBy(OLIVE).with(ISSUER.config());

    private final WebClient web = WebClient.of(CLUSTER.follower());
    private final WebClient operator = web.as(
            OperatorToken.create(OLIVE, "peerlink-local", Duration.ofHours(1)).secret());

    /** All operator reads go through this method, which asserts that the response contains no message body or header. */
    private WebResponse inspect(String path) {
        WebResponse response = operator.get("/v1/cluster/" + path).expect(200);
        assertThat(response.body()).doesNotContain("confidential");
        return response;
    }

    private static String send(WebClient sender, String to) {
        return sender.send(to, BODY, "PeerLink-Header-Note", HEADER).expect(201).text("id");
    }

    private static String auditLogs() throws IOException {
        StringBuilder lines = new StringBuilder();
        for (LocalRouter router : CLUSTER.routers()) {
            Path file = router.data().resolve("audit.log");
            lines.append(Files.exists(file) ? Files.readString(file) : "");
        }
        return lines.toString();
    }

    /** Creates another queue with the same owner and worker, and turns all its jobs into dead letters. */
    private WebClient queueWithDeadLetters(String queue, int jobs) {
        WebClient owner = web.register(queue + "-owner");
        owner.post("/v1/queues", "{'name':'" + queue + "','private':true}").expect(201);
        for (int i = 0; i < jobs; i++) {
            String id = send(owner, queue);
            String leases = "/v1/queues/" + queue + "/leases";
            String lease = owner.post(leases, "").expect(200).text("lease");
            owner.post(leases + "/" + lease + "/reject", "{'jobs':['" + id + "'],'reason':'<b>broken</b>'}")
                    .expect(204);
        }
        return owner;
    }

    @Test
    void listsQueuesAndDeadLettersWithoutMembership() throws IOException {
        WebClient owner = queueWithDeadLetters("list-a", 2);
        queueWithDeadLetters("list-b", 0);

        WebResponse queues = inspect("queues?after=list&limit=1");
        assertThat(queues.column("queues", "queue", "dead")).containsExactly("list-a 2");
        assertThat(queues.text("more")).isEqualTo("true");
        assertThat(owner.get("/v1/queues/list-a/dead").body()).contains(BODY, HEADER);
        assertThat(inspect("queues/list-a/dead?after=1")
                        .column("dead", "id", "sequence", "from", "worker", "reason", "attempts", "bytes"))
                .containsExactly("list-a/2 2 list-a-owner list-a-owner <b>broken</b> 1 " + BODY.length());
        assertThat(inspect("messages/list-a/1")
                        .json()
                        .getAsJsonObject("job")
                        .get("state")
                        .getAsString())
                .isEqualTo("DEAD");
        operator.get("/v1/cluster/queues/missing/dead").expect(404, "UNKNOWN_NAME");
        assertThat(auditLogs()).doesNotContain("ListAllQueues", "ListDeadJobs");
    }

    @Test
    void retriesAndPurgesDeadLetters() throws IOException {
        WebClient owner = queueWithDeadLetters("fix", 4);
        queueWithDeadLetters("drop", 2);
        String dead = "/v1/cluster/queues/fix/dead";

        owner.post(dead + "/retry", "").expect(401, "OPERATOR_NEEDED");
        assertThat(operator.post(dead + "/1/retry", "").expect(200).text("count"))
                .isEqualTo("1");
        assertThat(operator.delete(dead + "/2").expect(200).text("count")).isEqualTo("1");
        operator.delete(dead + "/2").expect(404, "UNKNOWN_MESSAGE");
        assertThat(operator.post(dead + "/retry", "").expect(200).text("count")).isEqualTo("2");
        assertThat(operator.delete("/v1/cluster/queues/drop/dead").expect(200).text("count"))
                .isEqualTo("2");
        operator.delete("/v1/cluster/queues/fix-owner/dead").expect(400, "NOT_A_QUEUE");

        assertThat(inspect("queues").column("queues", "queue", "ready", "dead")).contains("drop 0 0", "fix 3 0");
        assertThat(auditLogs())
                .containsPattern("olive.*RetryDeadJobs.*fix")
                .containsPattern("olive.*PurgeDeadJobs.*drop");
        CLUSTER.awaitEqualDigests();
    }

    @Test
    void tracesAnyMessageAsItsSenderSeesIt() throws IOException {
        WebClient tina = web.register("tina");
        WebClient tom = web.register("tom");
        String id = send(tina, "tom");
        assertThat(inspect("messages/" + id).column("recipients", "peer", "state"))
                .containsExactly("tom SENT");

        tom.take();
        assertThat(inspect("messages/" + id).json())
                .isEqualTo(tina.get("/v1/conversations/tom/messages/1/status").json());
        operator.get("/v1/cluster/messages/" + id + "0").expect(404, "UNKNOWN_MESSAGE");
        assertThat(auditLogs()).containsPattern("olive.*TraceMessage.*tina");
    }

    @Test
    void listsPeersWithCredentialLockAndBacklog() throws IOException {
        WebClient sender = web.register("p-a");
        WebClient receiver = web.register("p-b");
        web.as(ISSUER.valid("p-c")).get("/v1/me").expect(200);
        CLUSTER.peer("p-d").close();
        operator.post("/v1/peers/p-d/lock", "").expect(201);
        sender.post("/v1/groups", "{'name':'p-group'}").expect(201);
        String first = send(sender, "p-b");
        send(sender, "p-b");

        assertThat(inspect("peers?prefix=P-").column("peers", "name", "credential", "locked", "backlog"))
                .containsExactly("p-a token false 0", "p-b token false 2", "p-c issuer false 0", "p-d key true 0");
        assertThat(inspect("peers?prefix=p-&limit=3").text("next")).isEqualTo("p-c");
        WebResponse lastPage = inspect("peers?prefix=p-&limit=1&after=p-c");
        assertThat(lastPage.column("peers", "name")).containsExactly("p-d");
        assertThat(lastPage.json().get("next").isJsonNull()).isTrue();
        assertThat(inspect("peers?prefix=p-&only=backlog").column("peers", "name"))
                .containsExactly("p-b");
        assertThat(inspect("peers?prefix=%3Cb%3E").objects("peers")).isEmpty();
        assertThat(inspect("peers/p-b/pending?limit=1").column("messages", "id"))
                .containsExactly(first);
        assertThat(inspect("peers/p-b/pending").json())
                .isEqualTo(receiver.get("/v1/pending").json());
        operator.get("/v1/cluster/peers/p-group/pending").expect(404, "UNKNOWN_NAME");
        assertThat(auditLogs()).doesNotContain("ListPeers", "ListPeerPending");
    }

    @Test
    void seesPresenceThatIsHiddenFromPeers() throws IOException {
        WebClient hidden = web.register("o-hidden");
        web.register("o-away");
        hidden.put("/v1/me/presence/hidden", "").expect(204);
        EventReader stream = hidden.events("");
        try {
            await().untilAsserted(() -> assertThat(
                            inspect("peers?prefix=o-&only=online").column("peers", "name", "online"))
                    .containsExactly("o-hidden true"));
        } finally {
            stream.close();
        }
    }

    @Test
    void revokesATokenAndEndsItsStreams() throws IOException {
        WebClient rita = web.register("rita");
        WebResponse created = rita.post("/v1/tokens", "{'label':'laptop'}").expect(201);
        WebClient laptop = web.as(created.text("token"));
        String token = "/v1/cluster/peers/rita/tokens/" + created.text("id");
        assertThat(inspect("peers/rita/tokens").json())
                .isEqualTo(rita.get("/v1/tokens").json());

        try (EventReader events = laptop.events("")) {
            operator.delete(token).expect(204);
            assertThat(events.next("type")).isEqualTo("error");
        }
        laptop.get("/v1/me").expect(401);
        rita.get("/v1/me").expect(200);
        operator.delete(token).expect(204);
        operator.delete("/v1/cluster/peers/rita/tokens/0123456789abcdef").expect(404, "UNKNOWN_TOKEN");
        assertThat(auditLogs()).containsPattern("olive.*RevokePeerToken.*rita");
    }

    @Test
    void theLoadCountsHttpClients() {
        WebClient lena = web.register("lena");
        long requests = total("requests");
        long deliveries = total("deliveries");
        send(lena, "lena");
        lena.take();

        await().untilAsserted(() -> {
            assertThat(total("requests")).isGreaterThan(requests);
            assertThat(total("deliveries")).isGreaterThan(deliveries);
            // Reading the percentile does not reset it.
            assertThat(List.of(total("commit_p99_us"), total("commit_p99_us"))).allMatch(micros -> micros > 0);
        });
    }

    private long total(String field) {
        return inspect("routers").objects("routers").stream()
                .filter(router -> router.has(field))
                .mapToLong(router -> router.get(field).getAsLong())
                .sum();
    }

    @Test
    void takesACheckpointOnTheNamedRouter() {
        String leader = CLUSTER.leader().id();
        assertThat(operator.post("/v1/cluster/checkpoint", "{'router':'" + leader + "'}")
                        .expect(200)
                        .text("router"))
                .isEqualTo(leader);
        operator.post("/v1/cluster/checkpoint", "{'router':'n9'}").expect(404, "UNKNOWN_ROUTER");
    }

    @Test
    @RouterProcesses(1)
    void describesTheRoutersWithoutALeader() {
        await().untilAsserted(() -> assertThat(inspect("routers").column("routers", "router", "reachable"))
                .containsExactly("n1 true", "n2 true", "n3 true"));
        WebClient atThird = operator.at(CLUSTER.routers().get(2));
        LocalRouter frozen = CLUSTER.routers().get(0);
        LocalRouter stopped = CLUSTER.routers().get(1);
        stopped.stop();
        CLUSTER.pause(frozen);
        try {
            await().untilAsserted(() -> {
                WebResponse overview = atThird.get("/v1/cluster/routers").expect(200);
                assertThat(overview.json().get("leader").isJsonNull()).isTrue();
                assertThat(overview.column("routers", "router", "reachable"))
                        .containsExactly("n1 false", "n2 false", "n3 true");
                assertThat(overview.column("routers", "error").subList(0, 2)).noneMatch(String::isEmpty);
            });
            assertThat(atThird.as("").get("/v1/info").expect(200).text("operator_token_needed"))
                    .isEqualTo("true");
        } finally {
            CLUSTER.resume(frozen);
            CLUSTER.start(stopped);
        }
    }
}
