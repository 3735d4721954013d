package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebhookEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the runbook of a restore: nothing that was revoked after the backup acts before the operator has revoked it again. */
@Tag("parallel")
@Tag("long")
final class HeldRestoreIT {
    private static final Duration DELAY = Duration.ofSeconds(10);

    @TempDir
    private Path scratch;

    private String run(LocalCluster cluster, String... arguments) throws IOException, InterruptedException {
        return CommandResult.run(ShellProcess.prepare(cluster.servers(), scratch, arguments), scratch, new byte[0])
                .assertStatus(0)
                .output()
                .strip();
    }

    private LocalCluster cluster(String name, int size, WebhookEndpoint endpoint) {
        return Clusters.inThisJvm(LocalCluster.prepare(
                        Distribution.home(),
                        scratch.resolve(name),
                        size,
                        "development = true\ntick = 100ms\nwebhooks.allow = [\"" + endpoint.origin() + "\"]")
                .withWeb());
    }

    private static WebClient start(LocalCluster cluster) {
        return WebClient.of(Clusters.start(cluster));
    }

    @Test
    void schedulesAndWebhooksWaitForTheRelease() throws Exception {
        try (WebhookEndpoint endpoint = new WebhookEndpoint();
                LocalCluster lost = cluster("lost", 1, endpoint);
                LocalCluster restored = cluster("restored", 3, endpoint)) {
            WebClient web = start(lost);
            WebClient ann = web.register("ann");
            WebClient ben = web.register("ben");
            WebClient eve = web.register("eve");
            WebResponse leaked = ann.post("/v1/tokens", "");
            WebClient thief = web.as(leaked.text("token"));
            thief.put("/v1/me/webhook", "{'url':'" + endpoint.url("thief", post -> 204) + "'}")
                    .expect(200);
            ben.put("/v1/me/webhook", "{'url':'" + endpoint.url("ben", post -> 204) + "'}")
                    .expect(200);
            Instant due = Instant.now().plus(DELAY);
            ann.send("ben?at=" + due, "cancelled").expect(202);
            thief.send("ben?at=" + due, "forged").expect(202);
            eve.send("ben?at=" + due, "erased").expect(202);
            ann.send("ben?at=" + due.plusMillis(1), "wanted").expect(202);
            Path backup = scratch.resolve("backup");
            new ClusterAdmin(lost.servers(), PATIENCE).backup(backup);
            lost.stop();

            for (LocalRouter router : restored.routers()) {
                run(
                        restored,
                        "cluster",
                        "restore",
                        backup.toString(),
                        "-c",
                        router.config().toString(),
                        "--hold");
            }
            await().atMost(DELAY.multipliedBy(2)).until(() -> Instant.now().isAfter(due));
            WebClient operator = start(restored);
            operator.as(ben.token()).send("ann", "private").expect(201);
            operator.as(ann.token()).send("ben", "during the hold").expect(201);

            assertThat(run(restored, "admin", "hold")).isEqualTo("true");
            assertThat(run(restored, "admin", "schedules").lines()).hasSize(4);
            run(restored, "admin", "revoke-token", "ann", leaked.text("id"));
            run(restored, "admin", "cancel-schedule", "ann", "1");
            run(restored, "admin", "erase", "eve");
            assertThat(endpoint.posts("ben")).isEmpty();
            run(restored, "admin", "release");

            await().untilAsserted(() -> assertThat(endpoint.posts("ben"))
                    .extracting(post -> post.values("text"))
                    .containsExactly("during the hold", "wanted"));
            assertThat(endpoint.posts("thief")).isEmpty();
            assertThat(operator.get("/v1/cluster/hold").text("held")).isEqualTo("false");
            operator.delete("/v1/cluster/webhooks/ann").expect(204);
            assertThat(run(restored, "admin", "webhooks"))
                    .startsWith("ben false")
                    .hasLineCount(1);
        }
    }
}
