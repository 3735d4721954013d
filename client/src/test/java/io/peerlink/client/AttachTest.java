package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.peerlink.client.identity.Identity;
import io.peerlink.protocol.v1.ClientFrame;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttachTest extends ClientFixture {
    @TempDir
    private Path directory;

    @Test
    void provesItsKeyAndRegisters() {
        FakeRouter router = router("r1");

        Attachment attachment = connect(router).awaitAttached(Duration.ZERO);

        assertThat(attachment.registered()).isTrue();
        assertThat(attachment.peer()).isEqualTo("alice");
        assertThat(attachment.clusterId()).isEqualTo(FakeCluster.ID);
        assertThat(attachment.address()).isEqualTo(router.address());
    }

    @Test
    void followsARedirectToAnUnconfiguredServer() {
        FakeRouter leader = router("r1");
        FakeRouter follower = router("r2").follows(leader);

        PeerLinkClient client = connect(follower);

        assertThat(client.attachment().orElseThrow().router()).isEqualTo("r1");
    }

    /** Behind a port mapping, the address that the leader advertises can belong to an unrelated router. */
    @Test
    void prefersAConfiguredAddressToAnAdvertisedOneOfAnotherCluster() {
        FakeRouter unrelated = router("other");
        unrelated.clusterId = "another-cluster";
        FakeRouter leader = router("r1");
        leader.addresses = List.of(unrelated.address());
        PeerLinkClient client = connect(leader);
        leader.frozen = true;

        leader.breakStreams();
        await().until(() -> client.state() == ConnectionState.REFUSED
                || unrelated.frames(ClientFrame.KindCase.HELLO).size() >= 2);
        leader.frozen = false;
        leader.breakStreams();

        assertThat(client.send(text("x")).id().sequence()).isPositive();
        assertThat(unrelated.frames(ClientFrame.KindCase.ATTACH)).isEmpty();
    }

    /** During an election, a router behind a load balancer may redirect to an address that leads to an unrelated server. */
    @Test
    void badRedirectIsNotFatalOnceAConfiguredAddressHasWorked() {
        FakeRouter unrelated = router("other");
        unrelated.clusterId = "another-cluster";
        FakeRouter balancer = router("r1");
        PeerLinkClient client = connect(balancer);

        balancer.follows(unrelated).breakStreams();
        await().until(() -> client.state() == ConnectionState.REFUSED
                || unrelated.frames(ClientFrame.KindCase.HELLO).size() >= 3);
        balancer.leads(2);

        assertThat(client.send(text("x")).id().sequence()).isPositive();
        assertThat(unrelated.frames(ClientFrame.KindCase.ATTACH)).isEmpty();
    }

    @Test
    void waitsForALeader() {
        FakeRouter router = router("r1");
        router.leader = false;
        PeerLinkClient client = start(builder(router));
        assertThatThrownBy(() -> client.awaitAttached(Duration.ofMillis(50)))
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));

        router.leads(2);

        assertThat(client.awaitAttached(Duration.ofSeconds(20)).term()).isEqualTo(2);
    }

    /** A caller that retries {@code build().connect()} has no reference to the failed clients, so it cannot close them. */
    @Test
    void failedConnectClosesTheClient() {
        FakeRouter router = router("r1");
        router.leader = false;
        PeerLinkClient late = start(builder(router).connectTimeout(Duration.ofMillis(50)));
        PeerLinkClient interrupted = start(builder(router));

        assertThatThrownBy(late::connect)
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
        Thread.currentThread().interrupt();
        assertThatThrownBy(interrupted::connect)
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INTERRUPTED));
        assertThat(Thread.interrupted()).isTrue();

        router.leads(2);
        connect(router);
        assertThat(late.state()).isEqualTo(ConnectionState.CLOSED);
        assertThat(interrupted.state()).isEqualTo(ConnectionState.CLOSED);
        assertThat(router.frames(ClientFrame.KindCase.ATTACH)).hasSize(1);
    }

    @Test
    void reportsAPermanentRejection() {
        FakeRouter router = router("r1");
        connect(router);

        PeerLinkClient impostor = start(builder(router).identity(Identity.generate("alice")));

        assertThatThrownBy(impostor::connect)
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.WRONG_KEY));
        assertThat(impostor.state()).isEqualTo(ConnectionState.REFUSED);
        assertThat(errorOf(impostor.sendAsync(text("x")))).isEqualTo(ErrorCode.WRONG_KEY);
    }

    /** If the call reported a rejection, the application would discard the new key and lose its name. */
    @Test
    void keyRotationWithoutAResponseHasAnUnknownOutcome() {
        FakeRouter router = router("r1");
        PeerLinkClient client = connect(router);
        Identity next = Identity.generate("alice");
        CompletableFuture<Void> rotated = client.rotateKey(next);
        await().until(() -> cluster.keys.containsValue(ByteString.copyFrom(next.publicKey())));

        router.breakStreams();

        assertThat(errorOf(rotated)).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        assertThat(errorOf(client.rotateKey(next))).isEqualTo(ErrorCode.WRONG_KEY);
        PeerLinkClient renewed = start(builder(router).identity(next).requestTimeout(Duration.ofMillis(100)))
                .connect();
        assertThat(errorOf(renewed.rotateKey(Identity.generate("alice"))))
                .as("overdue")
                .isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    /** If one leader is reachable at two addresses, the Attach on the abandoned connection can arrive first. */
    @Test
    void retriesAnAttachThatWasReplacedByItsOwnEarlierAttempt() {
        FakeRouter router = router("r1");
        AtomicBoolean first = new AtomicBoolean(true);
        router.refusal = frame -> frame.hasAttach() && first.getAndSet(false)
                ? FakeCluster.error(io.peerlink.protocol.v1.ErrorCode.SESSION_REPLACED, "by itself")
                : null;

        connect(router);

        assertThat(router.frames(ClientFrame.KindCase.ATTACH)).hasSize(2);
    }

    @Test
    void failsPermanentlyIfNoRouterUsesTls() {
        FakeRouter router = router("r1");
        FakeRouter other = router("r2");

        PeerLinkClient client = start(builder(router, other).trust(RouterTrust.firstSight(directory.resolve("known"))));

        assertThatThrownBy(client::connect)
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.TLS_MISMATCH));
        assertThat(client.state()).isEqualTo(ConnectionState.REFUSED);
        assertThat(router.frames).isEmpty();
        assertThat(directory.resolve("known")).doesNotExist();
    }

    @Test
    void doesNotRegisterUnlessAsked() {
        FakeRouter router = router("r1");

        PeerLinkClient client = start(builder(router).registerIfUnknown(false));

        assertThatThrownBy(client::connect)
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_REGISTERED));
    }

    @Test
    void ignoresADeposedLeader() {
        FakeRouter now = router("r1");
        FakeRouter past = router("r2").follows(now);
        now.term = 7;
        PeerLinkClient client = connect(now, past);
        past.leads(6);
        now.leader = false;

        now.breakStreams();
        await().untilAsserted(() -> assertThat(past.frames).anyMatch(ClientFrame::hasAttach));
        now.leads(8);

        await().untilAsserted(() ->
                assertThat(client.attachment().orElseThrow().term()).isEqualTo(8));
    }

    /** A leader with a stalled disk settles no requests, but is still the leader. */
    @Test
    void probeKeepsTheStreamIfItFindsTheSameRouterAtAnotherAddress() {
        FakeRouter router = router("r1");
        String otherName = router.address().replace("127.0.0.1", "localhost");
        PeerLinkClient client = start(
                        builder(router).servers(router.address(), otherName).ackTimeout(Duration.ofMillis(500)))
                .connect();
        int hellos = router.frames(ClientFrame.KindCase.HELLO).size();
        router.mute = true;

        CompletableFuture<SendReceipt> send = client.sendAsync(text("x"));
        await().until(() -> router.frames(ClientFrame.KindCase.HELLO).size() >= hellos + 3);

        assertThat(router.frames(ClientFrame.KindCase.ATTACH)).hasSize(1);
        assertThat(send).isNotDone();
    }

    /** A restored cluster may have lower terms. Without the epoch, the client would treat its leader as deposed and retry forever. */
    @Test
    void failsAfterTheClusterIsRestoredFromABackup() {
        FakeRouter router = router("r1");
        router.term = 7;
        PeerLinkClient client = connect(router);
        router.term = 2;
        router.epoch = 1_766_000_000_001L;

        router.breakStreams();

        await().until(() -> client.state() == ConnectionState.REFUSED);
        assertThatThrownBy(() -> client.send(text("x")))
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CLUSTER_CHANGED));
    }

    @Test
    void reportsConnectionEventsInOrder() {
        FakeRouter router = router("r1");
        List<String> events = new CopyOnWriteArrayList<>();
        PeerLinkClient client = start(builder(router)
                        .connectionListener(event -> events.add(event.getClass().getSimpleName())))
                .connect();
        router.breakStreams();
        await().until(() -> events.stream().filter("Attached"::equals).count() == 2);

        client.close();

        await().untilAsserted(() -> assertThat(events)
                .containsExactly("Connecting", "Attached", "Lost", "Connecting", "Attached", "Closed"));
    }

    @Test
    @Tag("extended")
    void reportsOnceThatTheRoutersAreFullAndKeepsTrying() {
        FakeRouter router = router("r1");
        router.refusal = frame -> frame.hasAttach()
                ? FakeCluster.error(io.peerlink.protocol.v1.ErrorCode.OVERLOADED, "the cluster is full")
                : null;
        List<PeerLinkException> reported = new CopyOnWriteArrayList<>();
        PeerLinkClient client = start(builder(router).errorListener(new ErrorListener() {
            @Override
            public void handlerFailed(IncomingMessage message, Throwable error) {}

            @Override
            public void failed(PeerLinkException error) {
                reported.add(error);
            }
        }));

        await().until(() -> !reported.isEmpty());
        int attaches = router.frames(ClientFrame.KindCase.ATTACH).size();
        await().until(() -> router.frames(ClientFrame.KindCase.ATTACH).size() > attaches);
        assertThatThrownBy(() -> client.awaitAttached(Duration.ZERO))
                .hasMessageContaining("the cluster is full")
                .hasMessageNotContaining("no leader")
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
        router.refusal = frame -> null;

        client.awaitAttached(Duration.ofSeconds(20));
        assertThat(reported).extracting(PeerLinkException::code).containsExactly(ErrorCode.OVERLOADED);
    }
}
