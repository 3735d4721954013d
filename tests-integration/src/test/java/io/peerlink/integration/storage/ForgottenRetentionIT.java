package io.peerlink.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.web.WebClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator sets a retention, and later starts a router without it. */
@Tag("parallel")
@Tag("extended")
final class ForgottenRetentionIT {
    private static final String METRIC = "peerlink_retentions_unset";

    @TempDir
    private Path directory;

    private LocalCluster cluster(int routers, String settings) {
        return Clusters.inThisJvm(LocalCluster.prepare(Distribution.home(), directory, routers, settings)
                .withWeb());
    }

    private static void restart(LocalCluster cluster, LocalRouter router, String setting, String replacement)
            throws IOException {
        router.stop();
        String config = Files.readString(router.config());
        assertThat(config).contains(setting);
        Files.writeString(router.config(), config.replace(setting, replacement));
        Clusters.start(cluster);
    }

    private static List<String> texts(WebClient peer, String room) {
        return peer.get("/v1/conversations/" + room + "/messages").column("messages", "text");
    }

    /** Two deletions in the last room show that a whole pass has visited the others. */
    private static void awaitTrimming(WebClient ann) {
        for (int pass = 0; pass < 2; pass++) {
            ann.send("zone", "short-lived").expect(201);
            await("the routers trim").until(() -> texts(ann, "zone").isEmpty());
        }
    }

    @Test
    void theRecordedValueStaysInForceUntilAShorterOneIsSet() throws Exception {
        try (LocalCluster cluster = cluster(1, "retention.history = 1s, retention.max = 3650d")) {
            LocalRouter router = Clusters.start(cluster);
            WebClient ann = WebClient.of(router).register("ann");
            ann.post("/v1/groups", "{'name':'archive','channel':true,'retention':'365d'}")
                    .expect(201);
            ann.post("/v1/groups", "{'name':'zone','channel':true}").expect(201);
            ann.send("archive", "precious").expect(201);
            awaitTrimming(ann);

            restart(cluster, router, "retention.max = 3650d", "retention.max = \"\"");
            awaitTrimming(ann);

            assertThat(texts(ann, "archive")).containsExactly("precious");
            ann.post("/v1/groups", "{'name':'newer','retention':'365d'}").expect(201);
            assertThat(router.log()).content().containsPattern("WARN.*retention.max is not set.*3650d");
            assertThat(Scrape.of(router).sum(METRIC)).isOne();
            assertThat(doctor(cluster)).containsPattern("warn.*retention.max is not set.*3650d");

            restart(cluster, router, "retention.max = \"\"", "retention.max = 2s");

            await("the shorter value applies").until(() -> texts(ann, "archive").isEmpty());
            assertThat(router.log()).content().containsPattern("WARN.*retention.max is 2s.*3650d");
            assertThat(Scrape.of(router).sum(METRIC)).isZero();
        }
    }

    @Test
    void conversationsStayForGoodWhenTheIssuersAreMissingLater() throws IOException {
        String issuers = "access.issuers = [{ name = club, sign-in {} }]";
        String forGood = Long.toString(Duration.ofDays(36_500).toMillis());
        try (LocalCluster cluster = cluster(1, issuers)) {
            LocalRouter router = Clusters.start(cluster);
            WebClient ann = WebClient.of(router).register("ann");
            ann.post("/v1/groups", "{'name':'team'}").expect(201);
            // A new leader records its values at once if the log format permits it, so before the next write.
            restart(cluster, router, issuers, issuers);
            ann.post("/v1/queues", "{'name':'jobs'}").expect(201);
            assertThat(ann.get("/v1/groups/team").text("retention_ms")).isEqualTo(forGood);

            restart(cluster, router, issuers, "access.issuers = []");

            await().untilAsserted(() ->
                    assertThat(ann.get("/v1/groups/team").text("retention_ms")).isEqualTo(forGood));
            assertThat(ann.get("/v1/queues/jobs").text("retention_ms"))
                    .isEqualTo(Long.toString(Duration.ofDays(7).toMillis()));
            assertThat(router.log()).content().containsPattern("WARN.*retention.history is not set.*36500d");
        }
    }

    @Test
    void aValueThatOnlyAFollowerSetsAlsoHoldsOnTheLeader() throws IOException {
        try (LocalCluster cluster = cluster(3, "retention.receipts = 30d")) {
            LocalRouter leader = Clusters.start(cluster);
            LocalRouter follower = cluster.routers().stream()
                    .filter(router -> !router.equals(leader))
                    .findFirst()
                    .orElseThrow();
            WebClient ann = WebClient.of(leader).register("ann");
            ann.post("/v1/groups", "{'name':'team'}").expect(201);

            restart(cluster, follower, "retention.receipts = 30d", "retention.history = 3650d");

            await().untilAsserted(() -> assertThat(ann.get("/v1/groups/team").text("retention_ms"))
                    .isEqualTo(Long.toString(Duration.ofDays(3650).toMillis())));
        }
    }

    private String doctor(LocalCluster cluster) throws IOException, InterruptedException {
        ProcessBuilder doctor = new ProcessBuilder(
                Distribution.home().resolve("bin/peerlink").toString(),
                "--servers",
                String.join(",", cluster.servers()),
                "doctor");
        return CommandResult.run(doctor, directory, new byte[0]).output();
    }
}
