package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Work queues, rejections, and request and reply, through a follower. */
@Tag("parallel")
final class WebQueueIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb();

    private final WebClient web = WebClient.of(CLUSTER.follower());

    /** A queue with an owner, named QUEUE-owner, and a worker, named QUEUE-worker. */
    private record Fixture(String name, WebClient owner, WebClient worker) {
        String path() {
            return "/v1/queues/" + name;
        }

        WebResponse lease(String query, String... headers) {
            return worker.request("POST", path() + "/leases" + query, "", headers)
                    .expect(200);
        }

        WebResponse settle(WebResponse lease, String action, String json) {
            return worker.post(path() + "/leases/" + lease.text("lease") + "/" + action, json);
        }
    }

    private Fixture queue(String name, String settings) {
        Fixture queue = new Fixture(name, web.register(name + "-owner"), web.register(name + "-worker"));
        queue.owner()
                .post("/v1/queues", "{'name':'" + name + "'" + settings + "}")
                .expect(201);
        queue.worker().post(queue.path() + "/join", "").expect(204);
        return queue;
    }

    private static CompletableFuture<WebResponse> later(Supplier<WebResponse> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }

    private static WebResponse request(WebClient client, String to, String query, String... headers) {
        return client.request("POST", "/v1/conversations/" + to + "/requests" + query, "ping", headers);
    }

    private static String values(WebResponse response, String... fields) {
        return WebResponse.values(response.json(), fields);
    }

    @Test
    void aWorkerSettlesJobsAndTheSenderSeesEachResult() {
        Fixture queue = queue("a", ",'max_attempts':2,'lease':'1m'");
        List.of("1", "2", "3", "4")
                .forEach(text -> queue.owner().send("a", text).expect(201));

        WebResponse first = queue.lease("?max=9");
        assertThat(first.column("jobs", "id", "attempt")).containsExactly("a/1 1", "a/2 1", "a/3 1", "a/4 1");
        queue.settle(first, "extend", "").expect(200);
        queue.settle(first, "confirm", "{'jobs':['a/1']}").expect(204);
        queue.settle(first, "confirm", "{'jobs':['a/1']}").expect(204);
        queue.settle(first, "reject", "{'jobs':['a/2'],'reason':'corrupt'}").expect(204);
        queue.settle(first, "release", "{'jobs':['a/3'],'reason':'busy','delay':'0'}")
                .expect(204);
        queue.settle(first, "return", "{'jobs':['a/4']}").expect(204);
        await().until(() -> queue.owner().get(queue.path()).text("ready").equals("2"));
        WebResponse second = queue.lease("?max=9");
        assertThat(second.column("jobs", "id", "attempt")).containsExactlyInAnyOrder("a/3 2", "a/4 1");
        queue.settle(second, "release", "{'jobs':['a/3','a/4'],'reason':'down','delay':'1h'}")
                .expect(204);

        assertThat(queue.owner().take().column("items", "type", "id", "peer", "reason", "attempts"))
                .containsExactly(
                        "delivered a/1 a-worker", "failed a/2 a-worker corrupt 1", "failed a/3 a-worker down 2");
        WebResponse status = queue.owner().get("/v1/conversations/a/messages/3/status");
        assertThat(status.column("recipients", "state", "reason")).containsExactly("FAILED down");
        assertThat(WebResponse.values(status.json().getAsJsonObject("job"), "state", "attempts"))
                .isEqualTo("DEAD 2");
        assertThat(queue.owner().get("/v1/queues").column("queues", "queue", "lease_ms", "delayed", "dead"))
                .containsExactly("a 60000 1 2");
        assertThat(queue.owner().get(queue.path() + "/dead?after=2").column("dead_letters", "text", "reason"))
                .containsExactly("3 down");

        queue.worker().delete(queue.path() + "/dead").expect(403);
        assertThat(queue.owner().post(queue.path() + "/dead/2/retry", "").text("count"))
                .isEqualTo("1");
        queue.owner().delete(queue.path() + "/dead/2").expect(404, "UNKNOWN_MESSAGE");
        assertThat(queue.owner().delete(queue.path() + "/dead").text("count")).isEqualTo("1");
        assertThat(queue.owner().post(queue.path() + "/dead/retry", "").text("count"))
                .isEqualTo("0");
        assertThat(queue.lease("?wait=10s").column("jobs", "id", "attempt")).containsExactly("a/2 1");
    }

    @Test
    void aLateConfirmationIsRefused() {
        Fixture queue = queue("b", ",'lease':'1s'");
        queue.owner().send("b", "slow");
        WebResponse lost = queue.lease("");

        assertThat(queue.owner().post(queue.path() + "/leases?wait=20s", "").column("jobs", "attempt"))
                .containsExactly("2");

        queue.settle(lost, "extend", "").expect(409, "LEASE_LOST");
        assertThat(queue.settle(lost, "confirm", "{'jobs':['b/1']}")
                        .expect(409, "LEASE_LOST")
                        .body())
                .contains("\"lost\":[\"b/1\"]");
    }

    @Test
    void aWaitingSendReportsTheWorkerOrTheFailure() {
        Fixture queue = queue("c", "");

        CompletableFuture<WebResponse> done = later(() -> queue.owner().send("c?wait=delivered", "good"));
        queue.settle(queue.lease("?wait=20s"), "confirm", "{'jobs':['c/1']}").expect(204);
        CompletableFuture<WebResponse> failed = later(() -> queue.owner().send("c?wait=read", "bad"));
        queue.settle(queue.lease("?wait=20s"), "reject", "{'jobs':['c/2'],'reason':'no'}")
                .expect(204);

        assertThat(values(done.join(), "state", "worker")).isEqualTo("DELIVERED c-worker");
        assertThat(values(failed.join(), "state", "worker", "reason")).isEqualTo("FAILED c-worker no");
        assertThat(values(queue.owner().send("c?wait=delivered&timeout=0", "idle"), "state", "worker"))
                .isEqualTo("SENT");
    }

    @Test
    void badInputIsRefusedAndMembersAreManaged() {
        Fixture queue = queue("d", "");
        WebClient owner = queue.owner();
        String lease = queue.path() + "/leases/" + "1".repeat(16);

        owner.post("/v1/queues", "{'name':'d2','max_attempts':4294967297}").expect(400, "BAD_QUEUE_SETTINGS");
        owner.post("/v1/queues", "{'name':'d2','lease':'0'}").expect(400, "BAD_QUEUE_SETTINGS");
        owner.get("/v1/queues/d-worker").expect(400, "NOT_A_QUEUE");
        owner.post(queue.path() + "/leases?wait=61s", "").expect(400, "BAD_REQUEST");
        owner.post(queue.path() + "/leases/x/extend", "").expect(400, "BAD_REQUEST");
        for (String json : List.of(
                "",
                "{'jobs':[]}",
                "{'jobs':[1]}",
                "{'jobs':['other/1']}",
                "{'jobs':['d/0']}",
                "{'jobs':['d/1'],'delay':'2d'}")) {
            owner.post(lease + "/release", json).expect(400, "BAD_REQUEST");
        }
        request(owner, "d", "?timeout=10ms").expect(400, "BAD_REQUEST");
        request(owner.withNewToken("{'scopes':['send']}"), "d", "").expect(403, "NOT_PERMITTED");
        assertThat(queue.lease("").body()).isEqualToIgnoringNewLines("{\"jobs\":[]}");

        assertThat(owner.get(queue.path() + "/members").objects("members")).hasSize(2);
        owner.put(queue.path() + "/bans/d-worker", "").expect(204);
        queue.worker().post(queue.path() + "/leases", "").expect(403, "NOT_A_MEMBER");
        owner.delete(queue.path()).expect(204);
        assertThat(owner.get("/v1/queues").objects("queues")).isEmpty();
    }

    @Test
    void aRequestGetsItsReplyOrItsState() {
        WebClient alice = web.register("alice");
        WebClient bob = web.register("bob");

        CompletableFuture<WebResponse> answered = later(() -> request(alice, "bob", "?ack=true"));
        bob.send(
                        "alice?receipts=none&in_reply_to="
                                + bob.take().column("items", "id").get(0),
                        "pong")
                .expect(201);
        assertThat(values(answered.join().expect(200), "id", "acknowledged")).isEqualTo("alice~bob/1 true");
        WebResponse again = alice.get("/v1/conversations/bob/messages/1/reply");
        assertThat(WebResponse.values(again.json().getAsJsonObject("reply"), "text"))
                .isEqualTo("pong");
        alice.post("/v1/replies/ack", "{'cursor':'" + again.text("cursor") + "'}")
                .expect(204);
        assertThat(alice.get("/v1/inbox").objects("items")).isEmpty();

        CompletableFuture<WebResponse> rejected = later(() -> request(alice, "bob", ""));
        String cursor = bob.get("/v1/inbox?wait=20s").column("items", "cursor").get(0);
        bob.post("/v1/inbox/reject", "{'cursor':'" + cursor + "','reason':'unknown verb'}")
                .expect(204);
        assertThat(values(rejected.join().expect(424, "REQUEST_FAILED"), "id", "state", "reason"))
                .isEqualTo("alice~bob/3 FAILED unknown verb");

        CompletableFuture<WebResponse> ignored = later(() -> request(alice, "bob", "?timeout=2s"));
        cursor = bob.take().column("items", "cursor").get(0);
        bob.post("/v1/inbox/reject", "{'cursor':'" + cursor + "'}").expect(409, "ALREADY_ACKNOWLEDGED");
        assertThat(values(ignored.join().expect(504, "NO_REPLY"), "id", "state"))
                .isEqualTo("alice~bob/4 DELIVERED");
        assertThat(request(alice, "bob", "?timeout=1s").expect(504, "NO_REPLY").text("state"))
                .isIn("SENT", "EXPIRED");
    }

    @Test
    @RouterProcesses(1)
    void aLeaseAndARequestSurviveALeaderKill() {
        Fixture queue = queue("e", ",'lease':'1m'");
        CompletableFuture<WebResponse> request =
                later(() -> request(queue.owner(), "e", "?timeout=60s", "Idempotency-Key", "r"));
        WebResponse lease = queue.lease("?wait=20s", "Idempotency-Key", "k");

        CLUSTER.kill(CLUSTER.leader());

        WebResponse repeated = queue.lease("", "Idempotency-Key", "k");
        assertThat(repeated.text("lease")).isEqualTo(lease.text("lease"));
        assertThat(repeated.column("jobs", "id", "attempt")).containsExactly("e/1 1");
        queue.worker().send("e-owner?in_reply_to=e/1", "pong").expect(201);
        queue.settle(lease, "confirm", "{'jobs':['e/1']}").expect(204);
        assertThat(request.join().expect(200).body()).contains("pong");
        assertThat(request(queue.owner(), "e", "?timeout=60s", "Idempotency-Key", "r")
                        .expect(200)
                        .text("id"))
                .isEqualTo("e/1");
    }

    @Test
    void aDeadLetterCanBlockItsOrderKey() {
        WebClient ledger = web.register("ledger");
        ledger.post("/v1/queues", "{'name':'postings','on_dead':'block'}").expect(201);
        String send = "/v1/conversations/postings/messages?order_key=";
        Stream.of("K%C3%B6ln", "K%C3%B6ln", "Bonn")
                .forEach(key -> ledger.request("POST", send + key, "job").expect(201));
        Stream.of("", "%0A", "x".repeat(129))
                .forEach(key -> ledger.request("POST", send + key, "job").expect(400, "BAD_REQUEST"));
        WebResponse lease = ledger.post("/v1/queues/postings/leases?max=9&instance=pod-1", "")
                .expect(200);
        assertThat(lease.column("jobs", "id", "order_key")).containsExactly("postings/1 Köln", "postings/3 Bonn");
        ledger.post("/v1/queues/postings/leases/" + lease.text("lease") + "/reject", "{'jobs':['postings/1']}")
                .expect(204);

        assertThat(ledger.get("/v1/queues/postings/jobs?state=blocked").column("jobs", "id", "blocked_by"))
                .containsExactly("postings/2 postings/1");
        assertThat(WebResponse.values(ledger.get("/v1/queues/postings").json(), "on_dead", "ready", "blocked"))
                .isEqualTo("block 0 1");
        assertThat(ledger.get("/v1/conversations/postings/messages/1/status").body())
                .contains("pod-1");
        ledger.request("PATCH", "/v1/queues/postings", "{\"on_dead\":\"continue\"}")
                .expect(200);
        assertThat(ledger.post("/v1/queues/postings/leases?wait=30s", "").column("jobs", "id"))
                .containsExactly("postings/2");
    }

    @Test
    void operatorsSeeTheOrderKeysOfDeadLettersSchedulesAndTraces() {
        Fixture queue = queue("keyed", "");
        String send = "/v1/conversations/keyed/messages?order_key=";
        queue.owner().request("POST", send + "K%C3%B6ln", "secret").expect(201);
        queue.owner().request("POST", send + "Bonn&delay=1h", "secret").expect(202);
        queue.settle(queue.lease(""), "reject", "{'jobs':['keyed/1']}").expect(204);

        assertThat(Stream.of("queues/keyed/dead", "messages/keyed/1").map(path -> web.get("/v1/cluster/" + path)))
                .allSatisfy(response -> assertThat(response.expect(200).body())
                        .contains("\"order_key\":\"Köln\"")
                        .doesNotContain("secret"));
        assertThat(Stream.of("queues/keyed/scheduled", "peers/keyed-owner/scheduled", "scheduled")
                        .map(path -> web.get("/v1/cluster/" + path)))
                .allSatisfy(response -> assertThat(response.expect(200).body())
                        .contains("\"order_key\":\"Bonn\"")
                        .doesNotContain("secret"));

        queue.owner().delete("/v1/conversations/keyed/messages/1").expect(200);
        assertThat(web.get("/v1/cluster/messages/keyed/1").expect(200).body()).doesNotContain("order_key");
    }
}
