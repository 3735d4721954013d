package io.peerlink.integration.relay;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.MessageId;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.InviteInfo;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.DeliveryLedger;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.SubmitRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that talk only to a follower. Sessions are relayed only in a mixed-version cluster. The third router therefore starts only for
 * the last tests, and the cluster keeps its first log format until then.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("parallel")
@Tag("extended")
@RouterProcesses(3)
final class RelayIT {

    /** Covers two election timeouts of the test cluster, the grace period for writes, and a margin for a busy machine. */
    private static final Duration PROMPTLY = Duration.ofSeconds(10);

    private static final int RAISE = Order.DEFAULT + 1;
    private static final int AFTER_RAISE = RAISE + 1;

    private static final Identity OPERATOR = Identity.generate("ann");

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofThree().operatedBy(OPERATOR).manuallyStarted();

    @TempDir
    private Path directory = Path.of("");

    private @Nullable ManagedChannel slowChannel;

    @BeforeAll
    static void killTheThirdRouterBeforeItListens() {
        CLUSTER.kill(CLUSTER.routers().get(2));
    }

    @BeforeEach
    void startTwoRouters() {
        // Neither can elect without the other, so both start before the first wait.
        CLUSTER.routers().subList(0, 2).forEach(LocalRouter::start);
        CLUSTER.routers().subList(0, 2).forEach(CLUSTER::start);
    }

    @Test
    void sessionsAndQueriesReachTheLeader() {
        LocalRouter follower = CLUSTER.follower();
        try (RawSession session = RawSession.open(follower.clientAddress())) {
            Attached attached = session.attach(Identity.generate("plain"));

            assertThat(attached.getRouterId()).isEqualTo(CLUSTER.leader().id());
            assertThat(session.outcome(Frames.requests(1, Frames.createGroup("plain-group")))
                            .hasDone())
                    .isTrue();
            assertThat(session.queries(attached.getSessionToken())
                            .listGroups(ListGroupsRequest.getDefaultInstance())
                            .getGroupsCount())
                    .isEqualTo(1);
            assertThatThrownBy(() -> session.queries("forged").listGroups(ListGroupsRequest.getDefaultInstance()))
                    .hasMessageContaining("UNAUTHENTICATED");
            assertThat(metric(follower, "peerlink_relay_sessions")).isEqualTo(1);
            assertThat(Scrape.of(follower).value("peerlink_relay_calls_total{result=\"answered\"}"))
                    .isGreaterThanOrEqualTo(2);

            session.complete().awaitEnd();
        }
        awaitNoSessions(follower);
    }

    @Test
    void theLeadersRefusalsArriveUnchanged() {
        LocalRouter follower = CLUSTER.follower();
        try (RawSession first = RawSession.open(follower.clientAddress());
                RawSession impostor = RawSession.open(follower.clientAddress());
                RawSession rude = RawSession.open(follower.clientAddress())) {
            first.attach(Identity.generate("taken"));
            impostor.send(Frames.frame(Frames.attach(
                            Identity.generate("taken"),
                            impostor.challenge("taken"),
                            ByteString.copyFromUtf8("another certificate"))))
                    .assertEndsWith(ErrorCode.BAD_SIGNATURE);
            rude.send(Frames.subscribe(1)).assertEndsWith(ErrorCode.PROTOCOL_VIOLATION);
        }
        awaitNoSessions(follower);
    }

    @Test
    void theSdkUsesTheLeaderIfItWasGivenItsAddressAndOtherwiseStaysWhereItWasSent() {
        LocalRouter leader = CLUSTER.leader();
        LocalRouter follower = CLUSTER.follower();
        DeliveryLedger ledger = new DeliveryLedger();
        try (TestPeer direct = CLUSTER.peer("direct", ledger);
                TestPeer relayed = new TestPeer("relayed", List.of(follower.clientAddress()), ledger)) {
            assertThat(address(direct)).isEqualTo(leader.clientAddress());
            assertThat(address(relayed)).isEqualTo(follower.clientAddress());

            for (int i = 0; i < 2_000; i++) {
                relayed.send("direct");
                direct.send("relayed");
            }
            CLUSTER.kill(leader);
            CLUSTER.start(leader);
            relayed.sent("direct");
            direct.sent("relayed");

            await().until(() ->
                    direct.messages().size() >= 2_001 && relayed.messages().size() >= 2_001);
            assertThat(direct.messages()).hasSize(2_001).doesNotHaveDuplicates();
            assertThat(relayed.messages()).hasSize(2_001).doesNotHaveDuplicates();
            assertThat(relayed.troubles()).isEmpty();
        }
    }

    @Test
    void aFrozenLeaderEndsSessionsAndLeavesTheOutcomeOfWritesUnknown() {
        LocalRouter leader = CLUSTER.leader();
        LocalRouter follower = CLUSTER.follower();
        try (RawSession session = RawSession.open(follower.clientAddress())) {
            Metadata headers = new Metadata();
            headers.put(
                    Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER),
                    session.attach(Identity.generate("frozen")).getSessionToken());
            Channel channel =
                    ClientInterceptors.intercept(session.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));

            CLUSTER.pause(leader);
            Future<?> write = RouterGrpc.newFutureStub(channel)
                    .submit(SubmitRequest.newBuilder()
                            .setRequest(Frames.createGroup("maybe"))
                            .build());
            Future<?> read = QueriesGrpc.newFutureStub(channel).listGroups(ListGroupsRequest.getDefaultInstance());

            assertThat(read).failsWithin(PROMPTLY).withThrowableThat().withMessageContaining("NOT_LEADER");
            assertThat(write).failsWithin(PROMPTLY).withThrowableThat().withMessageContaining("OUTCOME_UNKNOWN");
            assertThat(session.next().hasGoingAway()).isTrue();
            session.awaitEnd();
            assertThat(metric(follower, "peerlink_relay_interruptions_total")).isPositive();
        } finally {
            // A resumed leader could still be deposed during the next test.
            CLUSTER.resume(leader);
            CLUSTER.kill(leader);
        }
    }

    @Test
    void aClientThatDoesNotReadIsNotSentMoreAndDelaysNobody() {
        LocalRouter follower = CLUSTER.follower();
        int messages = 200;
        int bodyBytes = 100_000;
        try (RawSession sender = RawSession.open(follower.clientAddress())) {
            sender.attach(Identity.generate("fast"));
            BlockingClientCall<ClientFrame, RouterFrame> slow = subscribeWithoutReading(follower, messages);
            double before = received(follower);

            for (int i = 1; i <= messages; i++) {
                assertThat(sender.outcome(Frames.requests(i, Frames.send("slow", bodyBytes)))
                                .hasRefused())
                        .isFalse();
            }

            await().until(() -> metric(CLUSTER.leader(), "peerlink_stalled_sessions") == 1);
            assertThat(received(follower) - before).isLessThan(messages * bodyBytes / 4.0);
            for (int bodies = 0; bodies < messages; ) {
                bodies += read(slow).getDeliveries().getDeliveriesList().stream()
                        .mapToInt(delivery -> delivery.getMessages().getBodiesCount())
                        .sum();
            }
        } finally {
            if (slowChannel != null) {
                slowChannel.shutdownNow();
            }
        }
        awaitNoSessions(follower);
    }

    private BlockingClientCall<ClientFrame, RouterFrame> subscribeWithoutReading(LocalRouter follower, int credit) {
        slowChannel = NettyChannelBuilder.forTarget(follower.clientAddress())
                .usePlaintext()
                .flowControlWindow(64 * 1024)
                .build();
        BlockingClientCall<ClientFrame, RouterFrame> call =
                RouterGrpc.newBlockingV2Stub(slowChannel).session();
        try {
            call.write(Frames.hello("slow"));
            call.write(Frames.frame(
                    Frames.attach(Identity.generate("slow"), read(call).getChallenge())));
            assertThat(read(call).hasAttached()).isTrue();
            call.write(Frames.subscribe(credit));
        } catch (InterruptedException | StatusException e) {
            throw new AssertionError(e);
        }
        return call;
    }

    private static RouterFrame read(BlockingClientCall<ClientFrame, RouterFrame> call) {
        try {
            return Objects.requireNonNull(call.read(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        } catch (InterruptedException | StatusException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Order(RAISE)
    void relayedSessionsMoveToTheFollowerAfterTheFormatRaise() {
        LocalRouter follower = CLUSTER.follower();
        try (RawSession session = RawSession.open(follower.clientAddress());
                TestPeer peer = new TestPeer("mover", List.of(follower.clientAddress()), new DeliveryLedger())) {
            session.attach(Identity.generate("early"));
            MessageId before = peer.sent("mover");
            assertThat(metric(follower, "peerlink_relay_sessions")).isEqualTo(2);

            CLUSTER.startAll();

            assertThat(session.next().hasGoingAway()).isTrue();
            await().until(() -> metric(follower, "peerlink_relay_sessions") == 0);
            MessageId after = peer.sent("mover");
            await().untilAsserted(() -> assertThat(peer.messages()).containsExactly(before, after));
            assertThat(CLUSTER.info(follower).sessions()).isOne();
            assertThat(peer.troubles()).isEmpty();
        }
    }

    @Test
    @Order(AFTER_RAISE)
    void operatorsAdministerEveryRouterThroughOneFollower() throws IOException {
        CLUSTER.startAll();
        LocalRouter leader = CLUSTER.leader();
        LocalRouter follower = CLUSTER.follower();
        List<String> servers = List.of(follower.clientAddress());
        ClusterAdmin admin = new ClusterAdmin(servers, PATIENCE, CLUSTER.trust(), Optional.of(OPERATOR));
        assertThat(admin.leaderRoute()).isEqualTo(follower.clientAddress() + "/" + leader.id());

        admin.createInvite(Optional.of("guest"), Duration.ofHours(1));
        assertThat(admin.invites())
                .singleElement()
                .extracting(InviteInfo::operator)
                .isEqualTo("ann");
        assertThat(audit(leader)).contains("CreateInvite");
        assertThat(audit(follower)).doesNotContain("CreateInvite");
        assertThatThrownBy(() -> new ClusterAdmin(
                                servers, PATIENCE, CLUSTER.trust(), Optional.of(Identity.generate("eve")))
                        .invites())
                .hasMessageContaining("not among this router's operators");

        assertThat(admin.backup(directory.resolve("leader")).routerId()).isEqualTo(leader.id());
        try (ClusterClient status = new ClusterClient(PATIENCE, CLUSTER.trust(), Optional.of(OPERATOR))) {
            for (LocalRouter router : CLUSTER.routers()) {
                String route = follower.clientAddress() + "/" + router.id();
                assertThat(status.router(route).routerId()).isEqualTo(router.id());
                assertThat(admin.checkpoint(route)).isPositive();
                assertThat(admin.backupOf(route, directory.resolve(router.id())).routerId())
                        .isEqualTo(router.id());
            }
            assertThatThrownBy(() -> status.router(follower.clientAddress() + "/n9"))
                    .hasMessageContaining("no router n9");
        }

        String third = CLUSTER.routers().stream()
                .map(LocalRouter::id)
                .filter(id -> !id.equals(leader.id()) && !id.equals(follower.id()))
                .findFirst()
                .orElseThrow();
        assertThat(admin.transferLeadership(Optional.of(third))).isEqualTo(third);
    }

    @Test
    void aStoppingFollowerSendsItsClientsAway() {
        LocalRouter follower = CLUSTER.follower();
        try (RawSession session = RawSession.open(follower.clientAddress())) {
            session.attach(Identity.generate("evicted"));
            follower.stop();

            assertThat(session.next().hasGoingAway()).isTrue();
            await().until(() -> CLUSTER.info(CLUSTER.leader()).sessions() == 0);
        }
    }

    private static String audit(LocalRouter router) throws IOException {
        Path file = router.data().resolve("audit.log");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private static String address(TestPeer peer) {
        return peer.client().attachment().orElseThrow().address();
    }

    private static double metric(LocalRouter router, String name) {
        return Scrape.of(router).sum(name);
    }

    private static double received(LocalRouter router) {
        return Scrape.of(router).value("peerlink_relay_bytes_total{direction=\"received\"}");
    }

    private static void awaitNoSessions(LocalRouter follower) {
        await().until(() -> metric(follower, "peerlink_relay_sessions") == 0
                && CLUSTER.info(CLUSTER.leader()).sessions() == 0);
    }
}
