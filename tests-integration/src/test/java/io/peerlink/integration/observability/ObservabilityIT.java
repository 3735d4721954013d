package io.peerlink.integration.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.StreamObserver;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.OpsFiles;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TerminalProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the metrics, the health checks and {@code peerlink top} on three routers. */
@Tag("parallel")
@Tag("extended")
final class ObservabilityIT {
    private static final long CALL_SECONDS = 60;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withOwnRatisMetrics()
            .with("raft.checkpoint-entries = 100")
            .with(OptionalMetrics.CONFIG);

    /** Counters that must increase on every router under load. */
    private static final List<String> GROWING = List.of(
            "peerlink_fsync_seconds_count",
            "peerlink_apply_seconds_count",
            "peerlink_apply_seconds_sum",
            "peerlink_applied_commands_total",
            "peerlink_checkpoint_seconds_count",
            "peerlink_checkpoint_index",
            "peerlink_raft_commit_index",
            "peerlink_raft_applied_index");

    /** Counters that must increase on the leader. */
    private static final List<String> GROWING_ON_THE_LEADER = List.of(
            "peerlink_requests_total",
            "peerlink_outcomes_total",
            "peerlink_deliveries_total",
            "peerlink_commit_seconds_count",
            "peerlink_delivery_seconds_count",
            "peerlink_batch_commands_count",
            "peerlink_batch_bytes_count");

    /** Gauges that are above 0 only briefly, under load. */
    private static final List<String> MOMENTARY = List.of("peerlink_entries_in_flight", "peerlink_raft_lag_entries");

    private static final Duration MOMENT = Duration.ofMillis(10);

    @TempDir
    private Path data = Path.of("");

    @Test
    @Tag("long")
    void mainMetricsChangeUnderLoad() throws Exception {
        theBacklogRisesAndFalls();
        LocalRouter leader = CLUSTER.leader();
        Scrape leading = Scrape.of(leader);
        Map<LocalRouter, Scrape> before =
                CLUSTER.routers().stream().collect(Collectors.toMap(router -> router, Scrape::of));
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "moving")) {
            await().untilAsserted(() -> {
                before.forEach((router, then) -> assertGrown(GROWING, router, then));
                assertGrown(GROWING_ON_THE_LEADER, leader, leading);
                Scrape now = Scrape.of(leader);
                assertThat(sumOverRouters("peerlink_sessions")).isEqualTo(6);
                assertThat(now.sum("peerlink_rocksdb_rows")).isPositive();
                assertThat(now.sum("peerlink_resident_bytes")).isPositive();
                assertThat(now.value("peerlink_raft_role{role=\"leader\"}")).isEqualTo(1);
                assertThat(now.sum("peerlink_ready")).isEqualTo(1);
                assertThat(now.sum("ratis_log_worker_append_entry_count_total")).isPositive();
                assertThat(now.sum("jvm_memory_used_bytes")).isPositive();
            });
            MOMENTARY.forEach(name ->
                    await(name + " is seen above 0").pollInterval(MOMENT).until(() -> sumOverRouters(name) > 0));
            everybody("peerlink_raft_term", scrape -> scrape.sum("peerlink_raft_term"), 1);
            everybody("peerlink_serving", scrape -> scrape.sum("peerlink_serving"), 1);
            assertThat(CLUSTER.routers())
                    .extracting(router -> Scrape.of(router).value("peerlink_policy_digest"))
                    .containsOnly(leading.value("peerlink_policy_digest"));
            everybody("one role", scrape -> scrape.sum("peerlink_raft_role"), 1);
            assertThat(sumOverRouters("peerlink_elections_total")).isPositive();
            namesOfPeersAreNotShown("moving");
            everyMetricThatOpsNamesExists();
            topShowsTheLoad();
            topRefreshesUntilTheUserQuits();
            load.finish();
            MOMENTARY.forEach(name -> await(name + " is 0 again").until(() -> sumOverRouters(name) == 0));
        }
    }

    /** A follower that the majority does not need receives its entries in larger batches, but still receives all of them. */
    @Test
    @Tag("long")
    void theLeaderCallsTheFirstFollowerMoreOften() {
        LocalRouter leader = CLUSTER.leader();
        List<String> followers = CLUSTER.routers().stream()
                .map(LocalRouter::id)
                .filter(id -> !id.equals(leader.id()))
                .sorted()
                .toList();
        try (TestPeer writer = CLUSTER.peer("moving-alone")) {
            double before = extraCalls(leader, followers);
            await().pollInterval(MOMENT).until(() -> {
                // Send one at a time, so that each message is a separate entry.
                IntStream.range(0, 50).forEach(i -> writer.sent(writer.name()));
                return extraCalls(leader, followers) - before > 20;
            });
            // Unconfirmed entries would stay in the writer's inbox and distort the backlog test.
            awaitBacklog(0, 0);
        }
        CLUSTER.awaitEqualDigests();
    }

    /** Returns how many more calls the first follower has answered than the last. */
    private static double extraCalls(LocalRouter leader, List<String> followers) {
        Scrape now = Scrape.of(leader);
        return answered(now, followers.get(0)) - answered(now, followers.get(1));
    }

    private static double answered(Scrape leader, String follower) {
        return leader.value("ratis_log_appender_success_reply_count_total{router=\"" + follower + "\"}");
    }

    /** Sends messages to an offline peer, which then reads them. */
    private static void theBacklogRisesAndFalls() {
        try (TestPeer writer = CLUSTER.peer("moving-writer");
                TestPeer reader = CLUSTER.peer("moving-reader")) {
            reader.leave();
            IntStream.range(0, 3).forEach(i -> writer.sent(reader.name()));
            awaitBacklog(3, 1);
            reader.reconnect();
            awaitBacklog(0, 0);
        }
    }

    private static void awaitBacklog(int entries, int peers) {
        await().untilAsserted(() -> CLUSTER.routers().forEach(router -> {
            Scrape now = Scrape.of(router);
            assertThat(now.value("peerlink_backlog_entries"))
                    .as("entries on " + router.id())
                    .isEqualTo(entries);
            assertThat(now.value("peerlink_backlog_peers"))
                    .as("peers on " + router.id())
                    .isEqualTo(peers);
        }));
    }

    private static void assertGrown(List<String> names, LocalRouter router, Scrape before) {
        Scrape now = Scrape.of(router);
        assertThat(names)
                .allSatisfy(name -> assertThat(now.sum(name)).as(router.id()).isGreaterThan(before.sum(name)));
    }

    private static double sumOverRouters(String name) {
        return CLUSTER.routers().stream()
                .mapToDouble(router -> Scrape.of(router).sum(name))
                .sum();
    }

    private static void everybody(String what, ToDoubleFunction<Scrape> value, double atLeast) {
        CLUSTER.routers()
                .forEach(router -> assertThat(value.applyAsDouble(Scrape.of(router)))
                        .as(what + " of " + router.id())
                        .isGreaterThanOrEqualTo(atLeast));
    }

    private static void namesOfPeersAreNotShown(String prefix) {
        CLUSTER.routers()
                .forEach(router ->
                        assertThat(Scrape.get(router, "/metrics").body()).doesNotContain(prefix));
    }

    private static void everyMetricThatOpsNamesExists() {
        OptionalMetrics.create(CLUSTER);
        // TlsIT covers this metric.
        Set<String> names = new HashSet<>(Set.of(OpsFiles.TLS_METRIC));
        await().untilAsserted(() -> {
            CLUSTER.routers().forEach(router -> names.addAll(Scrape.of(router).names()));
            assertThat(names).containsAll(OpsFiles.metrics());
        });
    }

    private void topShowsTheLoad() {
        try (ShellProcess top = ShellProcess.start(CLUSTER.servers(), data, "top", "--once", "--output", "json")) {
            assertThat(top.end()).as("%s", top.errors()).isZero();
            List<JsonObject> rows = top.output().stream()
                    .map(line -> new Gson().fromJson(line, JsonObject.class))
                    .toList();
            assertThat(rows).hasSize(3);
            JsonObject leader = rows.stream()
                    .filter(row -> row.get("role").getAsString().equals("LEADER"))
                    .findFirst()
                    .orElseThrow();
            assertThat(leader.get("requests_s").getAsLong()).isPositive();
            assertThat(leader.get("deliveries_s").getAsLong()).isPositive();
            assertThat(rows.stream()
                            .mapToLong(row -> row.get("sessions").getAsLong())
                            .sum())
                    .isEqualTo(6);
            assertThat(leader.get("commit_p99_ms").getAsLong()).isPositive();
            assertThat(leader.get("memory_mb").getAsLong()).isPositive();
        }
    }

    private void topRefreshesUntilTheUserQuits() throws Exception {
        try (TerminalProcess top = TerminalProcess.start(CLUSTER.servers(), data, "top", "--interval", "200ms")) {
            await("top shows a rate").until(() -> leaderCell(top, "REQUESTS_S") > 0);
            long applied = leaderCell(top, "APPLIED");
            await("top shows what was applied since").until(() -> leaderCell(top, "APPLIED") > applied);
            assertThat(top.screen())
                    .as("each refresh replaces the table")
                    .filteredOn(line -> line.startsWith("ROUTER"))
                    .hasSize(1);
            top.press('q');
            assertThat(top.exitCode()).isZero();
        }
    }

    /** Returns a value from the leader's row, or -1 if it has none yet. */
    private static long leaderCell(TerminalProcess top, String column) {
        List<List<String>> cells =
                top.screen().stream().map(line -> List.of(line.split(" +"))).toList();
        return cells.stream()
                .filter(row -> row.contains("*LEADER"))
                .map(row -> row.get(cells.get(2).indexOf(column)))
                .filter(figure -> figure.matches("[0-9]+"))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(-1);
    }

    @Test
    @Tag("long")
    void routerWithoutAMajorityIsLiveButNotReady() {
        CLUSTER.routers().forEach(ObservabilityIT::awaitReady);
        LocalRouter alone = CLUSTER.leader();
        CLUSTER.routers().stream()
                .filter(router -> !router.id().equals(alone.id()))
                .forEach(LocalRouter::stop);

        await().until(() -> Scrape.get(alone, "/readyz").statusCode() == 503);
        assertThat(Scrape.get(alone, "/readyz").body())
                .contains("\"ready\":false")
                .contains("{\"name\":\"leader\",\"ok\":false");
        assertThat(Scrape.get(alone, "/healthz").statusCode()).isEqualTo(200);
        await().until(() -> health(alone) == ServingStatus.NOT_SERVING);
        assertThat(Scrape.of(alone).sum("peerlink_ready")).isZero();
        assertThat(Scrape.of(alone).value("peerlink_serving")).isZero();

        CLUSTER.startAll();
        CLUSTER.routers().forEach(ObservabilityIT::awaitReady);
    }

    /** Checks both the HTTP and the gRPC health endpoint. */
    private static void awaitReady(LocalRouter router) {
        await(router.id() + " is ready")
                .until(() ->
                        Scrape.get(router, "/readyz").statusCode() == 200 && health(router) == ServingStatus.SERVING);
    }

    private static ServingStatus health(LocalRouter router) {
        return health(router, "");
    }

    private static ServingStatus health(LocalRouter router, String service) {
        ManagedChannel channel = channel(router);
        try {
            return HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                    .check(HealthCheckRequest.newBuilder().setService(service).build())
                    .getStatus();
        } finally {
            channel.shutdownNow();
        }
    }

    private static ManagedChannel channel(LocalRouter router) {
        return ManagedChannelBuilder.forTarget(router.clientAddress())
                .usePlaintext()
                .build();
    }

    @Test
    void standardGrpcHealthAndReflectionWork() throws Exception {
        assertThat(health(CLUSTER.leader(), "peerlink.v1.Router")).isEqualTo(ServingStatus.SERVING);
        assertThat(health(CLUSTER.follower(), "peerlink.v1.Router")).isEqualTo(ServingStatus.NOT_SERVING);
        ManagedChannel channel = channel(CLUSTER.follower());
        try {
            CompletableFuture<ServerReflectionResponse> answer = new CompletableFuture<>();
            StreamObserver<ServerReflectionRequest> question =
                    ServerReflectionGrpc.newStub(channel).serverReflectionInfo(new FirstAnswer(answer));
            question.onNext(
                    ServerReflectionRequest.newBuilder().setListServices("").build());
            assertThat(answer.get(CALL_SECONDS, TimeUnit.SECONDS)
                            .getListServicesResponse()
                            .getServiceList())
                    .extracting(ServiceResponse::getName)
                    .contains("peerlink.v1.Router", "peerlink.v1.Queries", "peerlink.v1.Cluster");
            question.onCompleted();
        } finally {
            channel.shutdownNow();
        }
    }

    private record FirstAnswer(CompletableFuture<ServerReflectionResponse> answer)
            implements StreamObserver<ServerReflectionResponse> {
        @Override
        public void onNext(ServerReflectionResponse response) {
            answer.complete(response);
        }

        @Override
        public void onError(Throwable t) {
            answer.completeExceptionally(t);
        }

        @Override
        public void onCompleted() {}
    }
}
