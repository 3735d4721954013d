package io.peerlink.integration.failover;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebhookEndpoint;
import io.peerlink.integration.torture.environment.Clocks;
import io.peerlink.integration.torture.plant.Rules;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clocks of all routers are 8 hours ahead for a moment, and are then corrected. The cluster clock cannot follow them back. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(3)
final class CorrectedClockIT {
    private static final Duration JUMP = Duration.ofHours(8);
    private static final String GAP = "peerlink_cluster_clock_ahead_seconds";
    private static final TestIssuer ISSUER = new TestIssuer("login");

    @TempDir
    private Path scratch;

    @Test
    void onASingleRouter() throws IOException {
        jumpAndCheck(1);
    }

    @Test
    @Tag("long")
    void onThreeRouters() throws IOException {
        jumpAndCheck(3);
    }

    private void jumpAndCheck(int routers) throws IOException {
        Map<String, String> environment = Map.of(
                "TORTURE_CLOCK",
                scratch.resolve("clock").toString(),
                "PEERLINK_JAVA_OPTS",
                "-XX:TieredStopAtLevel=1 "
                        + Rules.jvmOption(List.of(Rules.script("clock.btm"))).get(0));
        Clocks.set(environment, Duration.ZERO);
        RouterPlacement place = new RouterPlacement(RouterPlacement.LOOPBACK.host(), List.of(), environment);
        try (WebhookEndpoint endpoint = new WebhookEndpoint();
                LocalCluster cluster = LocalCluster.prepare(
                                Distribution.home(),
                                scratch,
                                place.times(routers, 0),
                                ISSUER.config() + "\nwebhooks.allow = [\"" + endpoint.origin() + "\"]")
                        .withWeb()) {
            LocalRouter router = Clusters.start(cluster);
            WebClient web = WebClient.of(router);
            WebClient ann = web.register("ann");
            web.register("ben");
            Clocks.set(environment, JUMP);
            await("the cluster clock has jumped")
                    .until(() -> clusterTime(ann).isAfter(Instant.now().plus(JUMP.dividedBy(2))));
            WebClient fromTheJump = ann.withNewToken("{'scopes':['send'],'ttl':'3s'}");
            Clocks.set(environment, Duration.ZERO);
            WebClient user = web.as(ISSUER.valid("user"));

            assertAll(
                    () -> await("a JWT of one hour is valid")
                            .untilAsserted(() -> user.send("ben", "hello").expect(201)),
                    () -> await("a token from the jump expires")
                            .until(() -> fromTheJump.get("/v1/me").status() == 401),
                    () -> assertDurationsElapse(web, ann),
                    () -> assertGapIsReported(cluster, router));
            assertRealTimesKeepTheirMeaning(web, ann, endpoint);

            if (routers > 1) {
                assertSurvivorAdoptsTheLeadersTime(cluster);
            }

            cluster.routers().forEach(LocalRouter::kill);
            Clusters.start(cluster);
            assertExpires(ann.withNewToken("{'scopes':['send'],'ttl':'3s'}"));
        }
    }

    private static void assertDurationsElapse(WebClient web, WebClient ann) {
        WebClient cat = web.register("cat");
        ann.send("cat?delay=1s", "delayed").expect(202);
        ann.post("/v1/queues", "{'name':'jobs','lease':'1s'}").expect(201);
        ann.send("jobs", "job").expect(201);
        assertThat(ann.post("/v1/queues/jobs/leases", "").body()).contains("jobs/1");
        assertExpires(ann.withNewToken("{'scopes':['send'],'ttl':'3s'}"));
        await("the delay ends").until(() -> cat.get("/v1/inbox").body().contains("delayed"));
        await("the lease ends")
                .until(() -> ann.post("/v1/queues/jobs/leases", "").body().contains("jobs/1"));
    }

    private static void assertRealTimesKeepTheirMeaning(WebClient web, WebClient ann, WebhookEndpoint endpoint) {
        WebClient dan = web.register("dan");
        dan.put("/v1/me/webhook", "{'url':'" + endpoint.url("dan", post -> 204) + "'}")
                .expect(200);
        Instant due = Instant.now().plusSeconds(3);
        ann.send("dan?at=" + due, "scheduled").expect(202);
        assertExpires(web.as(ISSUER.valid("user", Duration.ofSeconds(4))));
        await().until(() -> !endpoint.posts("dan").isEmpty());
        assertThat(Long.parseLong(endpoint.posts("dan").get(0).header("webhook-timestamp")))
                .isBetween(due.getEpochSecond() - 1, Instant.now().getEpochSecond());

        ann.put("/v1/conversations/dan/mute", "{'until':'" + Instant.now().plusSeconds(600) + "'}")
                .expect(204);
        assertThat(ann.get("/v1/conversations").body()).contains("\"muted\":true");
        String ticket = ann.withNewToken("{'scopes':['receive'],'ttl':'10m'}").token();
        web.request("HEAD", "/v1/events?ticket=" + ticket, "").expect(200);
    }

    /** A router that stays up while the others restart must adopt the new leader's cluster time. */
    private static void assertSurvivorAdoptsTheLeadersTime(LocalCluster cluster) {
        LocalRouter survivor = cluster.routers().get(0);
        List<LocalRouter> others = cluster.routers().subList(1, 3);
        TestCluster.signal(survivor, "STOP");
        others.forEach(LocalRouter::kill);
        others.forEach(LocalRouter::start);
        LocalRouter leader = cluster.awaitLeader(PATIENCE);
        TestCluster.signal(survivor, "CONT");
        await("both report the same gap")
                .untilAsserted(() -> assertThat(Scrape.of(survivor).sum(GAP))
                        .isCloseTo(Scrape.of(leader).sum(GAP), within(0.5)));
    }

    private static Instant clusterTime(WebClient ann) {
        String id = ann.send("ben", "now").expect(201).text("id");
        return Instant.parse(ann.get("/v1/conversations/" + id.replace("/", "/messages/") + "/status")
                .text("sent_at"));
    }

    private static void assertExpires(WebClient credential) {
        credential.get("/v1/me").expect(200);
        await("the credential expires").until(() -> credential.get("/v1/me").status() == 401);
    }

    private void assertGapIsReported(LocalCluster cluster, LocalRouter router)
            throws IOException, InterruptedException {
        assertThat(router.log()).content().containsPattern("the cluster clock is \\d+ s ahead of real time");
        double gap = Scrape.of(router).sum(GAP);
        assertThat(gap).isCloseTo((double) JUMP.toSeconds(), within(120.0));
        await("the gap shrinks").until(() -> Scrape.of(router).sum(GAP) < gap - 0.2);
        ProcessBuilder doctor = new ProcessBuilder(
                Distribution.home().resolve("bin/peerlink").toString(),
                "--servers",
                String.join(",", cluster.servers()),
                "doctor");
        assertThat(CommandResult.run(doctor, scratch, new byte[0]).output())
                .containsPattern("warn.*cluster clock.*ahead of real time");
    }
}
