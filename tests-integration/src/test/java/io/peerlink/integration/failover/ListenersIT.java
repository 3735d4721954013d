package io.peerlink.integration.failover;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import io.peerlink.integration.storage.CheckpointIT;
import io.peerlink.integration.support.DeliveryLedger;
import io.peerlink.integration.support.FileSearch;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Listeners serve clients and count for purges, but never for a majority. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(7)
final class ListenersIT {

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withListeners(2)
            .withWeb()
            .with("prefer-listeners = true")
            .with("raft { checkpoint-entries = 100, keep-entries = 50 }");

    private static List<LocalRouter> listeners() {
        return CLUSTER.routers().stream().filter(LocalRouter::isListener).toList();
    }

    private static ClusterAdmin admin() {
        return new ClusterAdmin(CLUSTER.servers(), PATIENCE);
    }

    private static RouterAddress address(LocalRouter router, boolean listener) {
        return new RouterAddress(router.id(), router.clientAddress(), router.raftAddress(), listener);
    }

    private static String roleOf(LocalRouter router) {
        return WebClient.of(router).get("/v1/cluster").text("role");
    }

    private static int sessionsOnVoters() {
        return CLUSTER.routers().stream()
                .filter(router -> !router.isListener())
                .mapToInt(router -> CLUSTER.info(router).sessions())
                .sum();
    }

    private static void awaitReadiness(LocalRouter router, int status) {
        await(router.id() + " answers " + status)
                .ignoreExceptions()
                .until(() -> Scrape.get(router, "/readyz").statusCode() == status);
    }

    @Test
    void killingTheLeaderDisconnectsNobody() throws IOException {
        try (OpenStreams first = new OpenStreams(listeners().get(0), "kill");
                OpenStreams second = new OpenStreams(listeners().get(1), "kill");
                SteadyLoad load = SteadyLoad.start(CLUSTER, "kill")) {
            load.awaitMore(30);
            assertThat(sessionsOnVoters()).isZero();
            LocalRouter leader = CLUSTER.leader();
            CLUSTER.kill(leader);
            assertThat(CLUSTER.leaderOtherThan(leader).isListener()).isFalse();
            load.awaitMore(30);
            first.assertUninterrupted();
            second.assertUninterrupted();
            assertThat(load.peers()).extracting(TestPeer::losses).containsOnly(0L);
            load.finish();
        }
        CLUSTER.awaitEqualDigests();
    }

    @Test
    void oneVoterWithTwoListenersAcknowledgesNothingAndAnswersNoQuery() {
        LocalRouter leader = CLUSTER.leader();
        WebClient mia = WebClient.of(leader).register("mia");
        mia.send("mia", "before").expect(201);
        List<LocalRouter> survivors =
                List.of(leader, listeners().get(0), listeners().get(1));
        CLUSTER.routers().stream().filter(router -> !survivors.contains(router)).forEach(CLUSTER::pause);

        // The leader has not stepped down yet, and both listeners answer its heartbeats.
        List<CompletableFuture<WebResponse>> calls = survivors.stream()
                .map(mia::at)
                .flatMap(client -> Stream.of(
                        client.getLater("/v1/conversations/mia/messages"),
                        CompletableFuture.supplyAsync(
                                () -> client.send("mia", "unacknowledged"), task -> new Thread(task).start())))
                .toList();

        assertThat(calls).extracting(call -> call.join().status()).isSubsetOf(503, 504);
        survivors.forEach(router -> awaitReadiness(router, 503));
        await().untilAsserted(() -> assertThat(survivors)
                .allSatisfy(router -> assertThat(CLUSTER.info(router).leader()).isEmpty()));
        assertThat(listeners()).extracting(ListenersIT::roleOf).containsOnly("listener");
    }

    @Test
    @Tag("long")
    void aPurgeWaitsForAListener() throws IOException {
        String secret = "a secret that only a listener keeps";
        String erasure = "/v1/cluster/erasures/eve";
        LocalRouter absent = listeners().get(0);
        WebClient web = WebClient.of(listeners().get(1));
        WebClient.of(absent).register("eve").send("eve", secret).expect(201);
        CLUSTER.kill(absent);

        web.put(erasure, "{'now':true}").expect(202);
        await().untilAsserted(() ->
                assertThat(web.get(erasure).json().get("waiting_for")).hasToString("[\"" + absent.id() + "\"]"));
        assertThat(web.get(erasure).text("state")).isEqualTo("DELETED");
        assertThat(FileSearch.containing(absent.data(), secret)).isNotEmpty();

        CLUSTER.start(absent);
        await().until(() -> web.get(erasure).text("state").equals("PURGED"));
        assertThat(FileSearch.containing(CLUSTER.directory(), secret)).isEmpty();
    }

    @Test
    @Tag("long")
    void votersServeAndPurgeTheirLogWhileTheListenersAreFrozen() {
        LocalRouter leader = CLUSTER.leader();
        listeners().forEach(CLUSTER::pause);
        // Three of five routers are now silent.
        LocalRouter follower = CLUSTER.follower();
        CLUSTER.pause(follower);
        try (TestPeer peer = new TestPeer("frozen", List.of(leader.clientAddress()), new DeliveryLedger())) {
            purgeLog(leader, "frozen-filler");
            assertThat(CLUSTER.info(leader).sessions()).isOne();

            CLUSTER.resume(follower);
            listeners().forEach(CLUSTER::resume);
            await().until(() -> sessionsOnVoters() == 0);
            peer.sent("frozen-filler");
            assertThat(peer.troubles()).isEmpty();
        }
        CLUSTER.awaitEqualDigests();
    }

    /** Sends until the leader has dropped all of its present log. */
    private static void purgeLog(LocalRouter leader, String name) {
        long index = CLUSTER.info(leader).log().committed();
        WebClient filler = WebClient.of(leader).register(name);
        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            filler.send(name, "x".repeat(30_000)).expect(201);
            return CheckpointIT.firstLogIndex(leader) > index;
        });
    }

    private static void join(LocalRouter router) {
        router.join();
        await().until(() -> CLUSTER.find(router).isPresent());
    }

    @Test
    @Tag("long")
    void aListenerJoinsFromACheckpointIsReplacedAndRemoved() throws IOException {
        LocalRouter leader = CLUSTER.leader();
        purgeLog(leader, "join-filler");
        LocalRouter added = CLUSTER.prepareListener("n6");
        join(added);
        assertThatThrownBy(() -> admin().add(address(added, false)))
                .hasMessageContaining("n6 is configured as a listener");
        assertThatThrownBy(() -> admin().replace("n1", address(added, true))).hasMessageContaining("n1 is a voter");
        assertThat(admin().add(address(added, true))).hasSize(6).contains(address(added, true));
        awaitReadiness(added, 200);
        assertThat(leader.log()).content().contains("n6 has checkpoint");

        // Under the same leader, Ratis would still count the dead listener as joining.
        CLUSTER.forget(added);
        LocalRouter successor = CLUSTER.prepareSuccessor(added, "n7");
        join(successor);
        assertThat(admin().replace("n6", address(successor, false))).hasSize(6).contains(address(successor, true));
        awaitReadiness(successor, 200);
        try (OpenStreams streams = new OpenStreams(successor, "joined")) {
            CLUSTER.kill(leader);
            CLUSTER.leaderOtherThan(leader);
            streams.assertUninterrupted();
        }
        assertThat(roleOf(successor)).isEqualTo("listener");
        assertThat(CLUSTER.info(successor).isListener()).isTrue();

        assertThat(admin().remove("n7")).hasSize(5);
        assertThat(successor.exitStatus()).isEqualTo(4);
        assertThat(successor.log()).content().contains("no longer a member");
        CLUSTER.forget(successor);
    }

    @Test
    void listenersKeepServingThroughATransferAndAChangeOfVoters() throws IOException {
        try (OpenStreams streams = new OpenStreams(listeners().get(0), "change")) {
            admin().transferLeadership(Optional.empty());
            CLUSTER.kill(listeners().get(1));
            LocalRouter voter = CLUSTER.prepareRouter("n8");
            join(voter);
            assertThat(admin().add(address(voter, false)))
                    .hasSize(6)
                    .filteredOn(RouterAddress::listener)
                    .hasSize(2);
            assertThat(admin().remove("n8"))
                    .hasSize(5)
                    .filteredOn(RouterAddress::listener)
                    .hasSize(2);
            CLUSTER.forget(voter);
            streams.assertUninterrupted();
        }
    }

    @Test
    void aListenerCannotLeadOrChangeItsRole() throws IOException {
        LocalRouter listener = listeners().get(0);
        assertThatThrownBy(() -> admin().transferLeadership(Optional.of(listener.id())))
                .hasMessageContaining("n4 is a listener, and only a voter can lead");

        listener.stop();
        String config = Files.readString(listener.config());
        Files.writeString(listener.config(), config.replace("role = listener", "role = voter"));
        listener.start();
        int status = listener.exitStatus();
        Files.writeString(listener.config(), config);
        assertThat(status).isEqualTo(4);
        assertThat(listener.log())
                .content()
                .contains("n4 is a listener of the cluster, and a member's role cannot change");
    }
}
