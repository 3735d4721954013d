package io.peerlink.integration.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.OpsFiles;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus scrapes three routers over TLS under load, and evaluates the alert rules and the dashboard queries. It needs Prometheus
 * installed, so it runs only with {@code -Pprometheus}.
 */
@RouterProcesses(3)
final class RealPrometheus {
    private static final String JOB = "peerlink";
    private static final String OTHER_JOB = "peerlink-staging";

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withTls().with(OptionalMetrics.CONFIG);

    @TempDir
    private Path directory = Path.of("");

    private final HttpClient client = HttpClient.newHttpClient();
    /** Simulates the leader of another cluster. */
    private HttpServer staging;

    private Process prometheus;
    private int port;

    @BeforeEach
    void startPrometheus() throws IOException {
        port = LocalPorts.reserve();
        staging = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        staging.createContext("/metrics", exchange -> {
            byte[] leads = "peerlink_raft_led 1\n".getBytes(StandardCharsets.US_ASCII);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, leads.length);
            exchange.getResponseBody().write(leads);
            exchange.close();
        });
        staging.start();
        Files.copy(OpsFiles.alerts(), directory.resolve("alerts.yml"));
        String targets = CLUSTER.routers().stream()
                .map(router -> '"' + router.httpAddress() + '"')
                .collect(Collectors.joining(", ", "[", "]"));
        String example = OpsFiles.read(OpsFiles.alerts().resolveSibling("prometheus.yml"));
        String config = example.replaceAll("15s", "1s").replaceAll("targets: .*", "targets: " + targets)
                + "  - job_name: " + OTHER_JOB + "\n    static_configs:\n      - targets: [\"127.0.0.1:"
                + staging.getAddress().getPort() + "\"]\n";
        assertThat(config).contains(targets).contains("scrape_interval: 1s");
        Path file = Files.writeString(directory.resolve("prometheus.yml"), config);
        prometheus = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + file,
                        "--storage.tsdb.path=" + directory.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
    }

    @AfterEach
    void stopPrometheus() throws InterruptedException {
        staging.stop(0);
        prometheus.destroyForcibly().waitFor();
    }

    private JsonObject ask(String path) throws IOException, InterruptedException {
        String body = client.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + path))
                                .build(),
                        BodyHandlers.ofString())
                .body();
        return new Gson().fromJson(body, JsonObject.class);
    }

    private JsonArray query(String expression) throws IOException, InterruptedException {
        JsonObject answer = ask("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        assertThat(answer.get("status").getAsString())
                .as("%s: %s", expression, answer)
                .isEqualTo("success");
        return answer.getAsJsonObject("data").getAsJsonArray("result");
    }

    private List<JsonObject> rules() throws IOException, InterruptedException {
        List<JsonObject> rules = new ArrayList<>();
        for (JsonElement group : ask("rules").getAsJsonObject("data").getAsJsonArray("groups")) {
            StreamSupport.stream(group.getAsJsonObject().getAsJsonArray("rules").spliterator(), false)
                    .map(JsonElement::getAsJsonObject)
                    .forEach(rules::add);
        }
        return rules;
    }

    private String stateOf(String alert) throws IOException, InterruptedException {
        return rules().stream()
                .filter(rule -> rule.get("name").getAsString().equals(alert))
                .map(rule -> rule.get("state").getAsString())
                .findFirst()
                .orElseThrow();
    }

    private JsonArray firings(String alert) throws IOException, InterruptedException {
        return query("ALERTS{alertname=\"" + alert + "\", alertstate=\"firing\"}[1h]");
    }

    /** A scrape times out after a second here, so a short pause of a router makes an alert pending until the next scrape. It must never fire. */
    private void awaitInactive(String alert) throws IOException, InterruptedException {
        await(alert).untilAsserted(() -> assertThat(stateOf(alert)).isEqualTo("inactive"));
        assertThat(firings(alert)).as("the times at which %s has fired", alert).isEmpty();
    }

    @Test
    void scrapesThreeRoutersAndEvaluatesTheRules() throws Exception {
        OptionalMetrics.create(CLUSTER);
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "prom")) {
            await("three routers are up")
                    .ignoreExceptions()
                    .until(() -> query("up{job=\"" + JOB + "\"} == 1").size() == 3);
            await("every panel of the dashboard shows something").untilAsserted(() -> {
                for (String expression : OpsFiles.dashboardExpressions(JOB)) {
                    assertThat(query(expression)).as(expression).isNotEmpty();
                }
            });
            await("rules are evaluated").untilAsserted(() -> {
                assertThat(rules()).hasSameSizeAs(OpsFiles.ruleExpressions());
                assertThat(rules())
                        .allSatisfy(rule -> assertThat(rule.get("health").getAsString())
                                .as("%s", rule)
                                .isEqualTo("ok"));
            });
            awaitInactive("PeerLinkRouterDown");
            awaitInactive("PeerLinkStandsStill");
            assertThat(stateOf("PeerLinkBackupOld")).as("there is no backup").isNotEqualTo("inactive");
            assertThat(stateOf("PeerLinkCertificateEnds"))
                    .as("the certificates expire within a day")
                    .isNotEqualTo("inactive");
            load.finish();
        }
        LocalRouter dead = CLUSTER.follower();
        CLUSTER.kill(dead);
        await("the alert for a dead router fires")
                .until(() -> !stateOf("PeerLinkRouterDown").equals("inactive"));
        awaitInactive("PeerLinkNobodyLeads");
        CLUSTER.routers().forEach(CLUSTER::kill);
        await("the no-leader alert fires, although only another cluster reports a leader")
                .until(() -> !firings("PeerLinkNobodyLeads").isEmpty());
        staging.stop(0);
        await("the alert for the other cluster's dead router")
                .until(() -> !query("ALERTS{alertname=\"PeerLinkRouterDown\",job=\"" + OTHER_JOB + "\"}")
                        .isEmpty());
    }
}
