package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.FileSearch;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Schedules, cancellation, retraction, queue administration and erasure, through a follower. */
@Tag("parallel")
@Tag("extended")
final class WebOutboxIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with("tick = 200ms")
            .with("development = true")
            .with("limits.schedules-per-peer = 2");

    private final WebClient web = WebClient.of(CLUSTER.follower());

    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(100));
    }

    @Test
    void theWaitsForADeliveryAndForAReplyReportACancellation() {
        WebClient asker = web.register("asker");
        web.register("absent");
        String message = "/v1/conversations/absent/messages/1";
        asker.send("absent", "question", "Idempotency-Key", "q").expect(201);
        asker.post(message + "/cancel", "").expect(200);

        assertThat(asker.send("absent?wait=delivered", "question", "Idempotency-Key", "q")
                        .text("state"))
                .isEqualTo("CANCELLED");
        assertThat(asker.get(message + "/reply?wait=20s").text("state")).isEqualTo("CANCELLED");
    }

    @Test
    void schedulesAreListedCancelledAndReported() {
        WebClient ann = web.register("ann");
        WebClient ben = web.register("ben");
        WebResponse later =
                ann.send("ben?at=" + Instant.now().plusSeconds(3_600), "later").expect(202);
        assertThat(later.text("state")).isEqualTo("SCHEDULED");
        String soon = ann.send("ben?delay=300ms", "soon").expect(202).text("schedule");

        assertThat(ann.get("/v1/inbox?wait=30s&notices=true").column("items", "type", "schedule", "id"))
                .containsExactly("schedule_sent " + soon + " ann~ben/1");
        assertThat(ann.get("/v1/inbox").objects("items")).isEmpty();
        assertThat(ann.delete("/v1/conversations/ben/scheduled/" + soon)
                        .expect(409, "ALREADY_SENT")
                        .text("id"))
                .isEqualTo("ann~ben/1");
        ann.send("ben?delay=2h", "last").expect(202);
        ann.send("ben?delay=3h", "too many").expect(409, "TOO_MANY_SCHEDULES");
        WebResponse first = ann.get("/v1/conversations/ben/scheduled?limit=1");
        assertThat(first.column("scheduled", "text")).containsExactly("later");
        assertThat(ann.get("/v1/scheduled?after=" + first.text("cursor")).column("scheduled", "text"))
                .containsExactly("last");
        assertThat(ann.withNewToken("{'scopes':['send']}")
                        .get("/v1/scheduled")
                        .expect(200)
                        .body())
                .doesNotContain("later");
        ben.delete("/v1/conversations/ann/scheduled/" + later.text("schedule")).expect(404, "UNKNOWN_SCHEDULE");
        assertThat(ann.delete("/v1/conversations/ben/scheduled/" + later.text("schedule"))
                        .text("state"))
                .isEqualTo("CANCELLED");
        ann.send("ben?delay=366d", "far").expect(400, "BAD_SCHEDULE");
        ann.send("ben?at=2030-01-31T09:00", "no offset").expect(400, "BAD_REQUEST");
        ann.send("nobody?delay=1m", "lost").expect(404, "UNKNOWN_NAME");
    }

    @Test
    void theHintsTimeIsAcceptedAndAPastTimeGetsAWarning() {
        WebClient tim = web.register("tim");
        String example = tim.send("tim?at=soon", "x").expect(400).text("hint").replaceFirst(".* ", "");

        assertThat(tim.send("tim?ttl=1h30m&at=" + example, "x").expect(202).body())
                .doesNotContain("warning");
        assertThat(tim.send("tim?at=2020-04-08%2016:00:00+12:00", "x")
                        .expect(202)
                        .text("warning"))
                .contains("past");
    }

    @Test
    void anExportCoversFormerGroupsAndFailureReasons(@TempDir Path home) throws Exception {
        WebClient ida = web.register("ida");
        WebClient jon = web.register("jon");
        jon.post("/v1/groups", "{'name':'past'}").expect(201);
        ida.post("/v1/groups/past/join", "").expect(204);
        ida.send("past", "mine").expect(201);
        jon.send("past", "not mine").expect(201);
        jon.post(
                        "/v1/inbox/reject",
                        "{'reason':'too short','cursor':'"
                                + jon.get("/v1/inbox").column("items", "cursor").get(0) + "'}")
                .expect(204);
        ida.post("/v1/groups/past/leave", "").expect(204);
        ProcessBuilder export = ShellProcess.prepare(CLUSTER.servers(), home, "export");
        export.environment().put("PEERLINK_TOKEN", ida.token());

        assertThat(CommandResult.run(export, home, new byte[0])
                        .assertStatus(0)
                        .output()
                        .lines())
                .map(line -> WebResponse.values(
                        JsonParser.parseString(line).getAsJsonObject(), "type", "label", "text", "reason"))
                .containsExactly("profile", "token registration", "message mine", "failure_reason too short");
    }

    @Test
    void aRepeatedKeyReportsThatTheScheduleHasEnded() {
        WebClient kim = web.register("kim");
        kim.send("kim?delay=1h", "x", "Idempotency-Key", "k").expect(202);

        kim.delete("/v1/conversations/kim/scheduled/1").expect(200);

        assertThat(kim.send("kim?delay=1h", "x", "Idempotency-Key", "k")
                        .expect(202)
                        .text("state"))
                .isEqualTo("CANCELLED");
    }

    @Test
    void waitsReportTheFailureWhenTheRecipientIsErased() {
        WebClient wes = web.register("wes");
        WebClient gus = web.register("gus");
        CompletableFuture<WebResponse> delivery = CompletableFuture.supplyAsync(
                () -> wes.send("gus?wait=delivered", "x"), task -> new Thread(task).start());
        gus.get("/v1/inbox?wait=30s").expect(200);
        CompletableFuture<WebResponse> reply = wes.getLater("/v1/conversations/gus/messages/1/reply?wait=30s");

        gus.delete("/v1/me?confirm=gus").expect(202);

        assertThat(List.of(delivery, reply))
                .extracting(response -> WebResponse.values(response.join().json(), "state", "reason"))
                .containsOnly("FAILED the recipient was erased");
    }

    @Test
    void scheduledJobsAreCountedListedRevokedAndPurged() {
        WebClient liz = web.register("liz");
        liz.post("/v1/queues", "{'name':'nightly'}").expect(201);
        WebResponse leaked = liz.post("/v1/tokens", "");
        web.as(leaked.text("token")).send("nightly?delay=1h", "forged").expect(202);
        liz.send("nightly?delay=1h", "report").expect(202);
        assertThat(liz.get("/v1/queues/nightly").text("scheduled")).isEqualTo("2");

        liz.delete("/v1/tokens/" + leaked.text("id") + "?compromised=true").expect(204);

        assertThat(liz.get("/v1/scheduled?state=failed").column("scheduled", "schedule", "code"))
                .containsExactly("1 NOT_PERMITTED");
        assertThat(liz.get("/v1/queues/nightly/scheduled").column("scheduled", "sender", "text"))
                .containsExactly("liz report");
        for (String path : List.of("queues/nightly", "peers/liz")) {
            assertThat(web.get("/v1/cluster/" + path + "/scheduled").column("scheduled", "sender", "to", "text"))
                    .containsExactly("liz nightly");
        }
        WebClient max = web.register("max");
        max.get("/v1/queues/nightly/scheduled").expect(403, "NOT_A_MEMBER");
        max.post("/v1/queues/nightly/join", "").expect(204);
        max.delete("/v1/queues/nightly/jobs").expect(403, "ROLE_TOO_LOW");
        web.put("/v1/cluster/groups/nightly/owners/max", "").expect(204);
        assertThat(max.delete("/v1/queues/nightly/jobs").text("count")).isEqualTo("1");
        assertThat(web.delete("/v1/cluster/peers/liz/scheduled/2").text("state"))
                .isEqualTo("CANCELLED");
    }

    @Test
    void onlyTheSenderAndAdminsCanCancelOrRetract() {
        WebClient owner = web.register("owner");
        WebClient sender = web.register("sender");
        WebClient member = web.register("member");
        WebClient outsider = web.register("outsider");
        owner.post("/v1/groups", "{'name':'room'}").expect(201);
        sender.post("/v1/groups/room/join", "").expect(204);
        member.post("/v1/groups/room/join", "").expect(204);
        sender.send("room", "hunter2").expect(201);
        member.take();
        String message = "/v1/conversations/room/messages/1";

        member.delete(message).expect(403, "NOT_PERMITTED");
        member.post(message + "/cancel", "").expect(403, "NOT_PERMITTED");
        outsider.delete(message).expect(404, "UNKNOWN_MESSAGE");
        sender.withNewToken("{'scopes':['receive','manage']}").delete(message).expect(403, "NOT_PERMITTED");
        owner.withNewToken("{'scopes':['send','receive']}").delete(message).expect(403, "NOT_PERMITTED");
        sender.withNewToken("{'scopes':['send','receive']}")
                .delete("/v1/me?confirm=sender")
                .expect(403, "NOT_PERMITTED");
        member.put("/v1/cluster/erasures/sender", "").expect(401);
        assertThat(member.get("/v1/conversations").column("conversations", "unread"))
                .containsExactly("1");

        assertThat(owner.delete(message).expect(200).column("recipients", "peer", "state"))
                .containsExactly("member DELIVERED", "owner CANCELLED");

        assertThat(sender.get(message + "/status").column("recipients", "state", "cancelled"))
                .containsExactly("DELIVERED", "CANCELLED true");
        assertThat(sender.get(message + "/status?cancellations=true").column("recipients", "state"))
                .containsExactly("DELIVERED", "CANCELLED");
        assertThat(sender.get("/v1/inbox").column("items", "type")).containsExactly("delivered", "cancelled");
        assertThat(member.get("/v1/inbox?notices=true").column("items", "type", "id", "sender"))
                .containsExactly("retracted room/1 sender");
        assertThat(member.get("/v1/conversations/room/messages").column("messages", "id", "retracted"))
                .containsExactly("room/1 true");
        WebResponse list = member.get("/v1/conversations");
        assertThat(list.column("conversations", "unread")).containsExactly("0");
        assertThat(list.body()).doesNotContain("hunter2");

        outsider.post("/v1/groups/room/join", "").expect(204);
        outsider.get(message + "/status?after=member").expect(404, "UNKNOWN_MESSAGE");
        web.put("/v1/cluster/groups/room/owners/outsider", "").expect(204);
        assertThat(outsider.get(message + "/status?after=member").column("recipients", "peer"))
                .containsExactly("owner");
    }

    @Test
    void aPausedQueueLeasesNothingUntilItResumes() {
        WebClient boss = web.register("boss");
        WebClient hand = web.register("hand");
        boss.post("/v1/queues", "{'name':'jobs','paused':true}").expect(201);
        hand.post("/v1/queues/jobs/join", "").expect(204);
        hand.send("jobs?delay=0", "delayed").expect(202);
        eventually()
                .untilAsserted(() -> assertThat(hand.get("/v1/queues/jobs/jobs").column("jobs", "text", "state"))
                        .containsExactly("delayed READY"));
        hand.send("jobs", "second").expect(201);
        assertThat(hand.post("/v1/queues/jobs/leases", "").objects("jobs")).isEmpty();
        hand.request("PATCH", "/v1/queues/jobs", "{\"paused\":false}").expect(403, "ROLE_TOO_LOW");
        hand.delete("/v1/queues/jobs/jobs").expect(403, "ROLE_TOO_LOW");
        boss.request("PATCH", "/v1/queues/jobs", "{\"lease\":\"1ms\"}").expect(400, "BAD_QUEUE_SETTINGS");

        boss.request("PATCH", "/v1/queues/jobs", "{\"paused\":false,\"lease\":\"5m\"}")
                .expect(200);

        WebResponse lease = hand.post("/v1/queues/jobs/leases", "");
        assertThat(lease.text("lease_ms")).isEqualTo("300000");
        assertThat(boss.delete("/v1/queues/jobs/jobs").text("count")).isEqualTo("1");
        web.post("/v1/cluster/queues/jobs/jobs/1/cancel", "").expect(200);
        WebResponse running = web.get("/v1/cluster/queues/jobs/jobs?state=leased");
        assertThat(running.column("jobs", "id", "cancel_requested", "text")).containsExactly("jobs/1 true");
        String leased = "/v1/queues/jobs/leases/" + lease.text("lease");
        assertThat(hand.post(leased + "/extend", "").json().get("cancelled")).hasToString("[\"jobs/1\"]");
        hand.post(leased + "/release", "{'jobs':['jobs/1']}").expect(204);
        assertThat(WebResponse.values(
                        boss.get("/v1/queues/jobs").json(), "ready", "delayed", "leased", "cancelled_total"))
                .isEqualTo("0 0 0 2");
    }

    @Test
    @Tag("long")
    @RouterProcesses(1)
    void afterAnErasureAcrossAFailoverNoFileHoldsThePeersContent() throws IOException {
        String secret = "secret-" + UUID.randomUUID();
        String kept = "kept-" + UUID.randomUUID();
        WebClient eve = web.register("eve");
        WebClient sam = web.register("sam");
        eve.post("/v1/groups", "{'name':'club'}").expect(201);
        sam.post("/v1/groups/club/join", "").expect(204);
        eve.post("/v1/queues", "{'name':'chores'}").expect(201);
        eve.put("/v1/me/profile", "{'description':'" + secret + "'}").expect(204);
        for (String to : List.of("sam", "club", "chores")) {
            eve.send(to, secret.repeat(100), "PeerLink-Header-Note", secret).expect(201);
        }
        eve.send("sam?delay=1d", secret).expect(202);
        sam.send("club", kept).expect(201);
        for (LocalRouter router : CLUSTER.routers()) {
            eventually().untilAsserted(() -> {
                web.post("/v1/cluster/checkpoint", "{'router':'" + router.id() + "'}")
                        .expect(200);
                assertThat(FileSearch.containing(router.data(), secret))
                        .anyMatch(file -> file.endsWith(".sst"))
                        .anyMatch(file -> file.contains("log_"));
            });
        }
        LocalRouter leader = CLUSTER.leader();

        eve.delete("/v1/me").expect(400, "BAD_REQUEST");
        eve.delete("/v1/me?confirm=eve").expect(202);
        CLUSTER.kill(leader);
        CLUSTER.leaderOtherThan(leader);
        web.put("/v1/cluster/erasures/eve", "{'now':true}").expect(202);

        eventually()
                .untilAsserted(() -> assertThat(
                                web.get("/v1/cluster/erasures/eve").json().get("waiting_for"))
                        .hasToString("[\"" + leader.id() + "\"]"));
        assertThat(web.get("/v1/cluster/erasures/eve").text("state")).isEqualTo("DELETED");
        CLUSTER.start(leader);
        eventually()
                .until(() -> web.get("/v1/cluster/erasures/eve").text("state").equals("PURGED"));
        assertThat(FileSearch.containing(CLUSTER.directory(), secret)).isEmpty();
        eve.get("/v1/me").expect(401);
        web.post("/v1/peers", "{'name':'eve'}").expect(409, "NAME_TAKEN");
        assertThat(sam.get("/v1/groups/club/members").column("members", "peer", "role"))
                .containsExactly("sam owner");
        assertThat(sam.get("/v1/conversations/club/messages").column("messages", "retracted", "text"))
                .containsExactly("true ", kept);
        assertThat(sam.get("/v1/conversations").column("conversations", "name")).containsExactly("club");
        assertThat(sam.get("/v1/conversations/club/messages/2/status").column("recipients", "peer", "state"))
                .containsExactly("eve FAILED");
    }
}
