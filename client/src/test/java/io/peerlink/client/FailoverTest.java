package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.GoingAway;
import io.peerlink.protocol.v1.RouterFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailoverTest extends ClientFixture {
    private final FakeRouter first = router("r1");
    private final FakeRouter second = router("r2").follows(first);

    private void moveLeadership() {
        first.leader = false;
        first.leaderAddress = second.address();
        second.leads(2);
    }

    @Test
    void resendsTheSameSequencesAndGetsTheFirstOutcomes() {
        first.mute = true;
        PeerLinkClient client = connect(first, second);
        List<CompletableFuture<SendReceipt>> sends = IntStream.range(0, 100)
                .mapToObj(i -> client.sendAsync(text("m" + i)))
                .toList();
        await().until(() -> cluster.accepted().size() == 100);

        moveLeadership();
        first.breakStreams();

        for (int i = 0; i < 100; i++) {
            assertThat(sends.get(i).join().id().sequence()).isEqualTo(i + 1L);
        }
        assertThat(cluster.accepted()).hasSize(100);
        assertThat(second.frames(ClientFrame.KindCase.REQUESTS)
                        .get(0)
                        .getRequests()
                        .getFirstSequence())
                .isEqualTo(1);
    }

    @Test
    void followsTheRedirectOfARouterThatShutsDown() {
        PeerLinkClient client = connect(first);
        moveLeadership();

        first.streams.forEach(stream -> stream.send(RouterFrame.newBuilder()
                .setGoingAway(GoingAway.newBuilder().setReason("stop").setLeaderAddress(second.address()))));
        client.send(text("x"));

        assertThat(client.attachment().orElseThrow().router()).isEqualTo("r2");
    }

    /** Docker Compose generates host names with underscores, which gRPC rejects. */
    @Test
    void keepsSearchingAfterARedirectToAnInvalidAddress() {
        connect(first);

        first.streams.forEach(stream -> stream.send(RouterFrame.newBuilder()
                .setGoingAway(GoingAway.newBuilder().setReason("stop").setLeaderAddress("router_1:7401"))));

        await().until(() -> first.frames(ClientFrame.KindCase.ATTACH).size() == 2);
    }

    /** If thousands of clients kept retrying, they would delay the election and each other. */
    @Test
    void waitsAtAnUndecidedRouterInsteadOfPolling() {
        FakeRouter third = router("r3").follows(first);
        PeerLinkClient client = connect(first, second, third);
        List<FakeRouter> others = List.of(second, third);

        first.close();
        await().until(() -> hellosAfterLeaderLoss(others) > 0);
        // The limit is per router, because the client also contacts the other follower if a reply takes over 250 ms.
        await().during(Duration.ofMillis(700))
                .until(() -> others.stream().allMatch(router -> hellosAfterLeaderLoss(List.of(router)) <= 1));

        second.leads(2);
        third.follows(second);
        others.forEach(FakeRouter::decide);
        client.send(text("x"));
        assertThat(client.attachment().orElseThrow().router()).isEqualTo("r2");
        assertThat(hellosAfterLeaderLoss(others)).isLessThanOrEqualTo(3);
    }

    /** Excludes the Hellos of the first search, which can reach a follower after the client has attached to the leader. */
    private static long hellosAfterLeaderLoss(List<FakeRouter> routers) {
        return routers.stream()
                .flatMap(router -> router.frames(ClientFrame.KindCase.HELLO).stream())
                .filter(frame -> !frame.getHello().getLostLeader().isEmpty())
                .count();
    }

    private Duration untilAttachedTo(FakeRouter next, FakeRouter from, String pointedTo, PeerLinkClient client) {
        from.leader = false;
        next.leads(next.term + 2);
        long start = System.nanoTime();
        from.streams.forEach(stream -> stream.send(RouterFrame.newBuilder()
                .setGoingAway(GoingAway.newBuilder().setReason("stop").setLeaderAddress(pointedTo))));
        await().until(() -> client.attachment().orElseThrow().router().equals(next.id));
        return Duration.ofNanos(System.nanoTime() - start);
    }

    @Test
    void givesTheRedirectTargetAHeadStart() {
        FakeRouter third = router("r3").follows(first);
        PeerLinkClient client = connect(first, second, third);
        second.frozen = true;

        assertThat(untilAttachedTo(third, first, second.address(), client))
                .isGreaterThanOrEqualTo(Duration.ofMillis(250));
    }

    @Test
    void triesAllRoutersImmediatelyIfTheRedirectTargetIsDown() {
        FakeRouter gone = router("r3");
        String goneAddress = gone.address();
        gone.close();

        // Use the fastest of several runs, because the machine may stall briefly.
        List<Duration> moves = new ArrayList<>();
        FakeRouter now = first;
        for (int i = 0; i < 5; i++) {
            PeerLinkClient client = connect(first, second);
            FakeRouter next = now == first ? second : first;
            moves.add(untilAttachedTo(next, now, goneAddress, client));
            client.close();
            now = next;
        }

        assertThat(moves).anyMatch(move -> move.compareTo(Duration.ofMillis(250)) < 0);
    }

    @Test
    void attachesWithoutANewHandshakeWhenAnUndecidedRouterBecomesLeader() {
        first.leader = false;
        first.undecided = true;
        PeerLinkClient client = start(builder(first));
        await().until(() -> first.frames(ClientFrame.KindCase.ATTACH).size() == 1);
        assertThat(client.state()).isNotEqualTo(ConnectionState.ATTACHED);

        first.leads(2);
        first.decide();

        await().until(() -> client.state() == ConnectionState.ATTACHED);
        assertThat(first.frames(ClientFrame.KindCase.HELLO)).hasSize(1);
    }

    @Test
    void prefersALeaderToAnUndecidedRouter() {
        second.undecided = true;
        PeerLinkClient client = start(builder(second));
        await().until(() -> second.frames(ClientFrame.KindCase.ATTACH).size() == 1);
        client.close();

        PeerLinkClient another = connect(second, first);

        assertThat(another.attachment().orElseThrow().router()).isEqualTo("r1");
    }

    @Test
    void switchesToTheRouterThatWinsTheElection() {
        first.leader = false;
        first.undecided = true;
        second.undecided = true;
        PeerLinkClient client = start(builder(first, second));
        await().until(() -> first.frames(ClientFrame.KindCase.ATTACH).size()
                        + second.frames(ClientFrame.KindCase.ATTACH).size()
                == 1);

        boolean waitsForFirst = !first.frames(ClientFrame.KindCase.ATTACH).isEmpty();
        FakeRouter winner = waitsForFirst ? second : first;
        FakeRouter other = waitsForFirst ? first : second;
        winner.leads(2);
        other.leaderAddress = winner.address();
        winner.decide();
        other.decide();

        await().until(() -> client.state() == ConnectionState.ATTACHED);
        assertThat(client.attachment().orElseThrow().router()).isEqualTo(winner.id);
    }

    @Test
    void mutualRedirectsCauseNoBusyLoop() {
        first.leader = false;
        first.leaderAddress = second.address();
        long begun = System.nanoTime();

        start(builder(first, second));

        await().until(() -> System.nanoTime() - begun > Duration.ofSeconds(1).toNanos());
        int hellos = first.frames(ClientFrame.KindCase.HELLO).size()
                + second.frames(ClientFrame.KindCase.HELLO).size();
        // One second has about 30 rounds, or up to 37 with jitter, and each round contacts each router at most once.
        assertThat(hellos).isBetween(2, 80);
    }

    @Test
    void leavesASilentLeaderWithinTheAckTimeout() {
        PeerLinkClient client =
                start(builder(first, second).ackTimeout(Duration.ofSeconds(2))).connect();
        first.frozen = true;
        second.leads(2);
        long start = System.nanoTime();

        client.send(text("x"));

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(2));
        assertThat(client.attachment().orElseThrow().router()).isEqualTo("r2");
    }

    @Test
    void abandonsAStreamOnlyForADecidedLeader() {
        PeerLinkClient client =
                start(builder(first, second).ackTimeout(Duration.ofMillis(400))).connect();
        second.undecided = true;
        int hellos = second.frames(ClientFrame.KindCase.HELLO).size();
        // The leader answers Pings but settles no requests, which starts a probe of the other routers.
        first.mute = true;
        CompletableFuture<SendReceipt> sent = client.sendAsync(text("x"));

        await().until(() -> second.frames(ClientFrame.KindCase.HELLO).size() >= hellos + 3);
        assertThat(second.frames(ClientFrame.KindCase.ATTACH)).isEmpty();
        assertThat(client.attachment().orElseThrow().router()).isEqualTo("r1");

        second.undecided = false;
        moveLeadership();
        sent.join();
        assertThat(client.attachment().orElseThrow().router()).isEqualTo("r2");
    }

    @Test
    void detectsASilentLeaderWhileIdle() {
        PeerLinkClient client =
                start(builder(first, second).ackTimeout(Duration.ofMillis(400))).connect();
        first.frozen = true;

        second.leads(2);

        await().until(() -> client.attachment().orElseThrow().router().equals("r2"));
    }

    @Test
    void staysWithALeaderThatAnswersPings() {
        PeerLinkClient client =
                start(builder(first, second).ackTimeout(Duration.ofMillis(200))).connect();

        await().until(() -> first.frames(ClientFrame.KindCase.PING).size() >= 5);

        assertThat(first.frames(ClientFrame.KindCase.ATTACH)).hasSize(1);
        assertThat(client.state()).isEqualTo(ConnectionState.ATTACHED);
    }

    @Test
    void switchesLeaderWhenTheOldOneSettlesNoRequests() {
        PeerLinkClient client =
                start(builder(first, second).ackTimeout(Duration.ofMillis(400))).connect();
        first.ignoresRequests = true;
        second.leads(2);

        client.send(text("x"));

        assertThat(client.attachment().orElseThrow().router()).isEqualTo("r2");
    }

    @Test
    void findsANewLeaderSoonAfterItIsReady() {
        PeerLinkClient client = connect(first, second);
        first.leader = false;
        first.breakStreams();
        await().until(() -> client.state() == ConnectionState.CONNECTING);
        await().until(() -> !second.frames(ClientFrame.KindCase.ATTACH).isEmpty());
        second.leads(2);
        second.decide();
        long ready = System.nanoTime();

        client.send(text("x"));

        assertThat(Duration.ofNanos(System.nanoTime() - ready)).isLessThan(Duration.ofMillis(300));
    }

    @Test
    void neverResendsUnderANewIncarnation() {
        first.mute = true;
        PeerLinkClient client = start(builder(first)).connect();
        CompletableFuture<SendReceipt> sent = client.sendAsync(text("sent"));
        await().until(() -> cluster.accepted().size() == 1);
        first.leader = false;
        first.breakStreams();
        await().until(() -> client.state() == ConnectionState.CONNECTING);
        CompletableFuture<SendReceipt> waiting = client.sendAsync(text("waiting"));
        cluster.forgetIncarnations();
        first.mute = false;

        first.leads(1);

        assertThat(errorOf(sent)).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        assertThat(waiting.join().recipients()).isEqualTo(1);
        assertThat(cluster.accepted()).containsExactly("sent", "waiting");
    }

    @Test
    void resendsFromTheLowestUnsettledSequenceAfterAGap() {
        PeerLinkClient client = connect(first);
        client.send(text("a"));
        cluster.gaps = 2;

        SendReceipt receipt = client.send(text("b"));

        assertThat(receipt.id().sequence()).isEqualTo(2);
        assertThat(cluster.accepted()).containsExactly("a", "b");
        assertThat(first.frames(ClientFrame.KindCase.REQUESTS))
                .extracting(frame -> frame.getRequests().getFirstSequence())
                .containsExactly(1L, 2L, 2L, 2L);
    }

    @Test
    void startsANewIncarnationAfterRepeatedGaps() {
        PeerLinkClient client = connect(first);
        client.send(text("a"));
        cluster.gaps = 1_000;

        CompletableFuture<SendReceipt> stuck = client.sendAsync(text("b"));

        assertThat(errorOf(stuck)).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        assertThat(client.send(text("c")).recipients()).isEqualTo(1);
        assertThat(cluster.accepted()).containsExactly("a", "c");
    }

    @Test
    void doesNotReconnectAfterItsSessionIsReplaced() {
        PeerLinkClient client = connect(first);

        first.streams.forEach(stream ->
                stream.refuse(FakeCluster.error(io.peerlink.protocol.v1.ErrorCode.SESSION_REPLACED, "replaced")));

        await().until(() -> client.state() == ConnectionState.REFUSED);
        assertThat(errorOf(client.sendAsync(text("x")))).isEqualTo(ErrorCode.SESSION_REPLACED);
    }

    @Test
    void sendsExactlyOnceAcrossRepeatedLeaderChanges() throws Exception {
        PeerLinkClient client = connect(first, second);
        List<CompletableFuture<SendReceipt>> sends = new ArrayList<>();
        Thread sender = new Thread(() -> {
            for (int i = 0; i < 5_000; i++) {
                sends.add(client.sendAsync(text("m" + i)));
            }
        });
        sender.start();

        FakeRouter now = first;
        for (int term = 2; term < 12; term++) {
            FakeRouter next = now == first ? second : first;
            int seen = cluster.accepted().size();
            await().until(() -> cluster.accepted().size() > Math.min(seen + 50, 4_999));
            now.leader = false;
            next.leads(term);
            now.breakStreams();
            now = next;
        }
        sender.join(20_000);

        sends.forEach(CompletableFuture::join);
        assertThat(cluster.accepted())
                .isEqualTo(IntStream.range(0, 5_000).mapToObj(i -> "m" + i).toList());
    }

    @Test
    void retriesAQueryWithTheNewSessionToken() {
        PeerLinkClient client = connect(first, second);
        first.frozen = true;
        CompletableFuture<List<String>> groups = client.groups();
        await().until(() -> !first.queryTokens.isEmpty());

        second.leads(2);
        first.frozen = false;
        moveLeadership();
        first.breakStreams();
        first.close();

        assertThat(groups.join()).containsExactly("team-of-r2");
        assertThat(second.queryTokens).doesNotContainAnyElementsOf(first.queryTokens);
    }
}
