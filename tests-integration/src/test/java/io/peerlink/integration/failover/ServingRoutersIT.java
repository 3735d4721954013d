package io.peerlink.integration.failover;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ListGroupsRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Every router serves its own clients, keeps them through leader changes, and sends them away when it is stale or stops. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(3)
final class ServingRoutersIT {
    private static final Executor OWN_THREAD = task -> new Thread(task).start();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb();

    private LocalRouter leader;
    private LocalRouter first;
    private LocalRouter second;

    @BeforeEach
    void findRoles() {
        leader = CLUSTER.leader();
        List<LocalRouter> followers = new ArrayList<>(CLUSTER.routers());
        followers.remove(leader);
        first = followers.get(0);
        second = followers.get(1);
    }

    @Test
    void aLeadershipTransferEndsNoStream() throws IOException {
        assertSeamless(
                "transfer",
                CLUSTER.routers(),
                () -> assertThat(new ClusterAdmin(CLUSTER.servers(), PATIENCE)
                                .transferLeadership(Optional.of(first.id())))
                        .isEqualTo(first.id()));
    }

    @Test
    void killingTheLeaderEndsNoStreamOnTheOthers() throws IOException {
        assertSeamless("leader", List.of(first, second), () -> {
            CLUSTER.kill(leader);
            CLUSTER.leaderOtherThan(leader);
        });
    }

    @Test
    void killingAFollowerEndsNoStreamOnTheOthers() throws IOException {
        assertSeamless("follower", List.of(leader, second), () -> CLUSTER.kill(first));
    }

    private static void assertSeamless(String prefix, List<LocalRouter> survivors, Runnable fault) throws IOException {
        List<OpenStreams> streams = new ArrayList<>();
        List<CompletableFuture<Void>> senders = new ArrayList<>();
        AtomicBoolean over = new AtomicBoolean();
        try {
            survivors.forEach(router -> streams.add(new OpenStreams(router, prefix)));
            for (LocalRouter router : survivors) {
                String name = prefix + "-keyless-" + router.id();
                WebClient sender = WebClient.of(router).register(name);
                senders.add(CompletableFuture.runAsync(() -> sendWithoutKeys(sender, name, over), OWN_THREAD));
            }
            fault.run();
            over.set(true);

            senders.forEach(CompletableFuture::join);
            for (OpenStreams open : streams) {
                open.assertUninterrupted();
            }
        } finally {
            over.set(true);
            for (OpenStreams open : streams) {
                open.close();
            }
        }
    }

    /** A message that was stored twice, or lost, would shift the sequences of all later ones. */
    private static void sendWithoutKeys(WebClient sender, String to, AtomicBoolean over) {
        boolean last = false;
        for (int sequence = 1; !last; sequence++) {
            last = over.get();
            assertThat(sender.send(to, "once").expect(201).text("id")).endsWith("/" + sequence);
        }
    }

    @Test
    void anIsolatedFollowerAnswersNoQueryFailsReadinessAndSendsItsSessionsAway() {
        WebClient ida = WebClient.of(first).register("ida");
        String history = "/v1/conversations/ida/messages";
        ida.send("ida", "known").expect(201);
        try (RawSession session = RawSession.open(first.clientAddress())) {
            session.attach(Identity.generate("isolated"));
            CLUSTER.pause(first);
            ida.at(leader).send("ida", "missed").expect(201);
            CLUSTER.pause(leader);
            CLUSTER.pause(second);
            CLUSTER.resume(first);

            CompletableFuture<WebResponse> query = ida.getLater(history);
            assertThat(session.next().hasGoingAway()).isTrue();
            session.awaitEnd();
            await().until(() -> Scrape.get(first, "/readyz").statusCode() == 503);
            query.join().expect(503);
        }

        CLUSTER.resume(leader);
        CLUSTER.resume(second);
        CLUSTER.startAll();
        assertThat(ida.get(history).column("messages", "text")).containsExactly("known", "missed");
    }

    @Test
    void aTokenRevokedOnOneRouterChangesNothingThroughAnother() throws IOException {
        WebClient owner = WebClient.of(first).register("rita");
        WebResponse token = owner.post("/v1/tokens", "").expect(201);
        WebClient revoked = owner.as(token.text("token")).at(second);
        owner.register("rolf").send("rita", "unconfirmed").expect(201);
        try (WebSocketClient socket = revoked.attach("rita");
                EventReader events = revoked.events("")) {
            socket.expect("attached");
            assertThat(events.next("text")).isEqualTo("unconfirmed");

            // The router finds the revocation and the request waiting, and may read either first.
            CLUSTER.pause(second);
            owner.delete("/v1/tokens/" + token.text("id")).expect(204);
            socket.send("{'requests':{'first_sequence':1,'requests':[{'send':{'to':'rolf','bodies':['aGk=']}}]}}");
            CLUSTER.resume(second);

            revoked.post("/v1/inbox/ack", "{'cursor':'" + events.lastId() + "'}")
                    .expect(401);
            revoked.send("rolf", "late").expect(401);
            revoked.get("/v1/inbox").expect(401);
            assertThat(events.next("type", "code")).isEqualTo("error BAD_TOKEN");
            await().until(() -> socket.next().has("closed"));
        }
        assertThat(owner.get("/v1/conversations/rolf/messages").column("messages", "text"))
                .containsExactly("unconfirmed");
        assertThat(owner.get("/v1/inbox").column("items", "text")).containsExactly("unconfirmed");
    }

    @Test
    void aSessionTokenWorksOnEveryRouterUntilItsSessionEnds() {
        try (RawSession session = RawSession.open(first.clientAddress())) {
            Attached attached = session.attach(Identity.generate("sam"));
            assertThat(attached.getRouterId()).isEqualTo(leader.id());
            assertThat(attached.getServingRouterId()).isEqualTo(first.id());
            session.outcome(Frames.requests(1, Frames.createGroup("sams-group")));
            String token = attached.getSessionToken();

            assertThat(CLUSTER.routers())
                    .allSatisfy(router -> assertThat(countGroups(router, token)).isOne());

            session.complete().awaitEnd();
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> countGroups(second, token)).hasMessageContaining("UNAUTHENTICATED"));
        }
    }

    private static int countGroups(LocalRouter router, String sessionToken) {
        try (RawSession connection = RawSession.open(router.clientAddress())) {
            return connection
                    .queries(sessionToken)
                    .listGroups(ListGroupsRequest.getDefaultInstance())
                    .getGroupsCount();
        }
    }

    @Test
    void presenceTypingAndOwnActivityCrossRouters() throws IOException {
        WebClient pam = WebClient.of(first).register("pam");
        WebClient pete = WebClient.of(second).register("pete");
        try (EventReader signals = pam.signals("?presence=pete")) {
            assertThat(List.of(signals.next("type", "state"), signals.next("type", "state")))
                    .containsExactlyInAnyOrder("watching", "presence UNKNOWN");

            pam.at(leader).send("pete", "hello").expect(201);
            assertThat(signals.next("type", "text")).isEqualTo("sent hello");

            try (EventReader others = pete.signals("?presence=pam")) {
                assertThat(signals.next("peer", "state")).isEqualTo("pete ONLINE");
                // Typing goes only to routers on which the recipient is known to be online.
                await().until(() -> others.next("peer", "state").equals("pam ONLINE"));
                pete.post("/v1/conversations/pam/typing", "").expect(204);
                assertThat(signals.next("type", "peer")).isEqualTo("typing pete");
            }
        }
    }

    @Test
    void thePeersOfAKilledRouterGoOffline() throws IOException {
        try (WebSocketClient socket = WebClient.of(second).register("otto").attach("otto");
                EventReader signals = WebClient.of(first).register("olga").signals("?presence=otto")) {
            socket.expect("attached");
            await().until(() -> signals.next("state").equals("ONLINE"));
            CLUSTER.kill(second);
            await().until(() -> signals.next("state").equals("OFFLINE"));
        }
    }

    @Test
    void aWorkerGetsAJobAndItsCancellationFromAnotherRouter() {
        WebClient owner = WebClient.of(first).register("boss");
        WebClient worker = WebClient.of(second).register("hand");
        owner.post("/v1/queues", "{'name':'jobs','lease':'5m'}").expect(201);
        worker.post("/v1/queues/jobs/join", "").expect(204);
        CompletableFuture<WebResponse> lease =
                CompletableFuture.supplyAsync(() -> worker.post("/v1/queues/jobs/leases?wait=55s", ""), OWN_THREAD);
        try (WebSocketClient socket = worker.attach("hand")) {
            socket.expect("attached");
            socket.send("{'watch':{'cancelled_jobs':true}}");
            assertThat(socket.next().toString()).contains("watching");
            assertThat(lease).isNotDone();

            owner.send("jobs", "work").expect(201);
            assertThat(lease).succeedsWithin(Duration.ofSeconds(20));
            assertThat(lease.join().column("jobs", "id")).containsExactly("jobs/1");

            owner.post("/v1/conversations/jobs/messages/1/cancel", "").expect(200);
            assertThat(socket.next().toString()).contains("cancelled_job", "jobs");
        }
    }

    @Test
    @Tag("long")
    void aStoppingRouterEndsItsSessionsGraduallyAndEndsAnEventStream() throws IOException {
        WebClient web = WebClient.of(first);
        List<WebSocketClient> sockets = new ArrayList<>();
        try (EventReader events = web.register("reader").events("")) {
            for (String name : List.of("crowd-1", "crowd-2", "crowd-3", "crowd-4")) {
                WebClient peer = web.register(name);
                for (int i = 0; i < 75; i++) {
                    sockets.add(peer.attach(name));
                    sockets.get(sockets.size() - 1).expect("attached");
                }
            }
            List<CompletableFuture<Long>> endings = sockets.stream()
                    .map(socket -> CompletableFuture.supplyAsync(() -> awaitGoingAway(socket), OWN_THREAD))
                    .toList();

            first.stop();

            LongSummaryStatistics times =
                    endings.stream().mapToLong(CompletableFuture::join).summaryStatistics();
            assertThat(Duration.ofNanos(times.getMax() - times.getMin()))
                    .as("the time to end 300 sessions at 200 per second")
                    .isBetween(Duration.ofSeconds(1), Duration.ofSeconds(15));
            // The stream ends without an error event, so that its client reconnects.
            assertThatThrownBy(events::next).hasMessage("no further event");
        } finally {
            sockets.forEach(WebSocketClient::close);
        }
    }

    private static long awaitGoingAway(WebSocketClient socket) {
        socket.expect("going_away");
        return System.nanoTime();
    }
}
