package io.peerlink.client;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.outbox.PendingRequest;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.JoinGroup;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Outcomes;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.RouterFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SendingTest extends ClientFixture {
    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    private static List<CompletableFuture<SendReceipt>> sendAll(PeerLinkClient client, List<String> texts) {
        return texts.stream().map(text -> client.sendAsync(text(text))).toList();
    }

    @Test
    void sendReturnsTheMessageId() {
        PeerLinkClient client = connect(router("r1"));

        SendReceipt receipt = client.send(text("hello"));

        assertThat(receipt.id()).isEqualTo(MessageId.parse("alice~bob/1"));
        assertThat(receipt.recipients()).isEqualTo(1);
        assertThat(cluster.accepted()).containsExactly("hello");
    }

    @Test
    void reportsARejectedSend() {
        PeerLinkClient client = connect(router("r1"));

        assertThatThrownBy(() -> client.send(OutgoingMessage.text("nobody", "x")))
                .hasMessageEndingWith(": nobody")
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_NAME));
    }

    @Test
    void unknownNameErrorIncludesTheGroup() {
        PendingRequest.Change<String> join = new PendingRequest.Change<>(
                Request.newBuilder()
                        .setJoinGroup(JoinGroup.newBuilder().setGroup("none"))
                        .build(),
                0,
                (group, at) -> group);

        join.fail(new PeerLinkException(ErrorCode.UNKNOWN_NAME, "no such name", "", false));

        assertThatThrownBy(join.future()::join).hasMessageEndingWith("no such name: none");
    }

    @Test
    void stackTracesIncludeCodeAndHint() {
        assertThat(new PeerLinkException(ErrorCode.INBOX_FULL, "no room", "wait", true))
                .hasToString("io.peerlink.client.PeerLinkException: INBOX_FULL no room (hint: wait)");
        assertThat(new PeerLinkException(ErrorCode.INBOX_FULL, "no room", "", true))
                .hasToString("io.peerlink.client.PeerLinkException: INBOX_FULL no room");
    }

    @Test
    void keepsCallOrderAndBatchesRequestsIntoFrames() {
        FakeRouter router = router("r1");
        router.leader = false;
        PeerLinkClient client = start(builder(router).maxInFlight(5_000));
        List<CompletableFuture<SendReceipt>> sends = sendAll(client, numbers(2_500));

        router.leads(1);
        sends.forEach(CompletableFuture::join);

        assertThat(cluster.accepted()).isEqualTo(numbers(2_500));
        assertThat(router.frames(ClientFrame.KindCase.REQUESTS)).hasSize(3);
    }

    @Test
    void respectsTheRoutersInFlightLimit() {
        FakeRouter router = router("r1");
        router.unsettledMax = 10;
        router.mute = true;
        PeerLinkClient client = connect(router);
        List<CompletableFuture<SendReceipt>> sends = sendAll(client, numbers(100));
        await().until(() -> cluster.accepted().size() == 10);

        router.mute = false;
        router.breakStreams();
        sends.forEach(CompletableFuture::join);

        assertThat(cluster.accepted()).isEqualTo(numbers(100));
        assertThat(router.frames(ClientFrame.KindCase.REQUESTS))
                .allMatch(frame -> FakeCluster.single(frame.getRequests()).size() <= 10);
    }

    @Test
    void failPolicyRejectsASendWhenTheWindowIsFull() {
        FakeRouter router = router("r1");
        router.mute = true;
        PeerLinkClient client = start(builder(router).maxInFlight(3).onFull(OverflowPolicy.FAIL))
                .connect();
        sendAll(client, numbers(3));

        CompletableFuture<SendReceipt> fourth = client.sendAsync(text("x"));

        assertThat(errorOf(fourth)).isEqualTo(ErrorCode.WINDOW_FULL);
    }

    @Test
    void sendWindowLimitsBytes() {
        FakeRouter router = router("r1");
        router.mute = true;
        PeerLinkClient client = start(builder(router).maxBufferedBytes(1_000).onFull(OverflowPolicy.FAIL))
                .connect();
        CompletableFuture<SendReceipt> first = client.sendAsync(OutgoingMessage.bytes("bob", new byte[5_000], ""));

        CompletableFuture<SendReceipt> second = client.sendAsync(text("x"));

        assertThat(errorOf(second)).isEqualTo(ErrorCode.WINDOW_FULL);
        assertThat(first).isNotDone();
    }

    @Test
    void blocksWhenFullUntilThereIsRoom() throws Exception {
        FakeRouter router = router("r1");
        router.mute = true;
        PeerLinkClient client = start(builder(router).maxInFlight(2)).connect();
        sendAll(client, numbers(2));
        AtomicBoolean through = new AtomicBoolean();
        Thread sender = new Thread(() -> {
            client.sendAsync(text("x")).join();
            through.set(true);
        });
        sender.start();
        await().until(() -> sender.getState() == Thread.State.TIMED_WAITING);
        assertThat(through).isFalse();

        router.mute = false;
        router.breakStreams();

        sender.join(20_000);
        assertThat(through).isTrue();
    }

    /** A sent request occupies the window until its outcome arrives, even after its timeout. In an outage, that may take hours. */
    @Test
    void waitsForRoomNoLongerThanTheRequestTimeout() {
        FakeRouter router = router("r1");
        router.mute = true;
        PeerLinkClient client = start(builder(router).maxInFlight(1).requestTimeout(Duration.ofMillis(200)))
                .connect();
        assertThat(errorOf(client.sendAsync(text("x")))).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);

        CompletableFuture<SendReceipt> second =
                CompletableFuture.supplyAsync(() -> client.sendAsync(text("y"))).thenCompose(send -> send);

        assertThat(errorOf(second)).isEqualTo(ErrorCode.WINDOW_FULL);
        assertThat(cluster.accepted()).containsExactly("x");
    }

    @Test
    void aCallbackMaySendIntoAFullWindow() {
        PeerLinkClient client = start(builder(router("r1")).maxInFlight(1)).connect();
        List<CompletableFuture<SendReceipt>> chained = new ArrayList<>();

        for (int i = 0; i < 50; i++) {
            chained.add(client.sendAsync(text("a")).thenCompose(receipt -> client.sendAsync(text("b"))));
        }

        CompletableFuture.allOf(chained.toArray(CompletableFuture[]::new))
                .orTimeout(20, java.util.concurrent.TimeUnit.SECONDS)
                .join();
        assertThat(cluster.accepted()).hasSize(100);
    }

    @Test
    void callbackMayBlockOnAQuery() {
        FakeRouter router = router("r1");
        PeerLinkClient client = connect(router);

        CompletableFuture<List<String>> groups = client.sendAsync(text("x"))
                .thenApply(receipt -> client.groups().join())
                .thenApply(asked -> client.groups().join());

        assertThat(groups).succeedsWithin(PATIENCE).isEqualTo(List.of("team-of-r1"));
        CompletableFuture<List<String>> inAnswer =
                client.groups().thenApply(asked -> client.groups().join());
        assertThat(inAnswer).succeedsWithin(PATIENCE);
    }

    @Test
    void handlerOnASingleThreadExecutorMaySendIntoAFullWindow() {
        cluster.addMessage("bob", "x");
        ExecutorService only = Executors.newSingleThreadExecutor();
        PeerLinkClient client = start(builder(router("r1")).maxInFlight(1).callbackExecutor(only))
                .connect();

        client.subscribe(message -> {
            message.markRead();
            sendAll(client, numbers(20));
            client.send(text("20"));
        });

        await().untilAsserted(() -> assertThat(cluster.accepted()).isEqualTo(numbers(21)));
        only.shutdown();
    }

    @Test
    void refusesABodyThatTheRouterWouldRefuse() {
        FakeRouter router = router("r1");
        router.bodyBytesMax = 10;
        PeerLinkClient client = connect(router);

        CompletableFuture<SendReceipt> send = client.sendAsync(OutgoingMessage.bytes("bob", new byte[11], ""));

        assertThat(errorOf(send)).isEqualTo(ErrorCode.BODY_TOO_LARGE);
    }

    /** A router closes the stream on an oversized frame. The request would have no outcome, and be resent on every reconnect. */
    @Test
    void refusesNamesAndTypesThatMakeAFrameTooLarge() {
        PeerLinkClient client = connect(router("r1"));
        String huge = "x".repeat(5 << 20);

        assertThat(errorOf(client.sendAsync(OutgoingMessage.text(huge, "x")))).isEqualTo(ErrorCode.BAD_NAME);
        assertThat(errorOf(client.sendAsync(OutgoingMessage.bytes("bob", new byte[1], huge))))
                .isEqualTo(ErrorCode.BAD_CONTENT_TYPE);
        assertThat(errorOf(client.joinGroup(huge))).isEqualTo(ErrorCode.BAD_NAME);
        assertThat(errorOf(client.manage("team").invite(huge))).isEqualTo(ErrorCode.BAD_NAME);
        assertThat(errorOf(client.markRead(huge))).isEqualTo(ErrorCode.UNKNOWN_CONVERSATION);

        assertThat(client.send(text("next")).id().sequence()).isEqualTo(1);
    }

    @Test
    void oversizedQueuedBodyDoesNotBlockLaterSends() {
        FakeRouter router = router("r1");
        router.bodyBytesMax = 10;
        router.leader = false;
        PeerLinkClient client = start(builder(router));
        CompletableFuture<SendReceipt> tooLarge = client.sendAsync(OutgoingMessage.bytes("bob", new byte[11], ""));
        CompletableFuture<SendReceipt> behind = client.sendAsync(text("x"));

        router.leads(1);

        assertThat(errorOf(tooLarge)).isEqualTo(ErrorCode.BODY_TOO_LARGE);
        assertThat(behind).succeedsWithin(PATIENCE);
        assertThat(cluster.accepted()).containsExactly("x");
        assertThat(client.unsettled()).isZero();
    }

    @Test
    void givesUpAfterTheRequestTimeout() {
        FakeRouter router = router("r1");
        router.leader = false;
        PeerLinkClient client = start(builder(router).requestTimeout(Duration.ofMillis(100)));

        CompletableFuture<SendReceipt> unsent = client.sendAsync(text("x"));

        assertThat(errorOf(unsent)).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(client.unsettled()).isZero();
    }

    @Test
    void sentRequestTimesOutWithAnUnknownOutcome() {
        FakeRouter router = router("r1");
        router.mute = true;
        PeerLinkClient client =
                // The timeout must be long enough for the second send, which first has to reconnect.
                start(builder(router).requestTimeout(Duration.ofSeconds(2))).connect();

        CompletableFuture<SendReceipt> send = client.sendAsync(text("x"));

        assertThat(errorOf(send)).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        router.mute = false;
        router.breakStreams();
        assertThat(client.sendAsync(text("y")).join().id().sequence()).isEqualTo(2);
    }

    @Test
    void changesGroups() {
        PeerLinkClient client = connect(router("r1"));

        assertThat(client.createGroup("Team").join().group()).isEqualTo("team");
        assertThat(client.joinGroup("team").join().group()).isEqualTo("team");
        assertThat(client.leaveGroup("team").join().group()).isEqualTo("team");
    }

    @Test
    void drainWaitsForOutcomesAndCloseCompletesEverything() {
        FakeRouter router = router("r1");
        PeerLinkClient client = connect(router);
        List<CompletableFuture<SendReceipt>> sends = sendAll(client, numbers(500));
        assertThat(client.drain(Duration.ofSeconds(20))).isTrue();
        router.ignoresRequests = true;
        CompletableFuture<SendReceipt> late = client.sendAsync(text("late"));
        assertThat(client.drain(Duration.ofMillis(100))).isFalse();

        client.close();

        assertThat(sends)
                .allMatch(send -> send.orTimeout(5, java.util.concurrent.TimeUnit.SECONDS)
                                .join()
                                .recipients()
                        == 1);
        assertThat(errorOf(late)).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        assertThat(errorOf(client.sendAsync(text("after")))).isEqualTo(ErrorCode.CLIENT_CLOSED);
        assertThat(errorOf(client.groups())).isEqualTo(ErrorCode.CLIENT_CLOSED);
        client.close();
    }

    @Test
    void drainDoesNotWaitForLaterSends() throws Exception {
        FakeRouter router = router("r1");
        router.mute = true;
        PeerLinkClient client = connect(router);
        CompletableFuture<SendReceipt> first = client.sendAsync(text("1"));
        await().until(() -> cluster.accepted().size() == 1);
        AtomicBoolean drained = new AtomicBoolean();
        Thread drainer = new Thread(() -> drained.set(client.drain(Duration.ofSeconds(20))));
        drainer.start();
        await().until(() -> drainer.getState() == Thread.State.TIMED_WAITING);
        CompletableFuture<SendReceipt> second = client.sendAsync(text("2"));
        await().until(() -> cluster.accepted().size() == 2);

        OutcomeRun outcome = cluster.execute(1, 1, Request.getDefaultInstance());
        router.streams
                .get(0)
                .send(RouterFrame.newBuilder().setOutcomes(Outcomes.newBuilder().addRuns(outcome)));

        drainer.join(30_000);
        assertThat(drained).isTrue();
        assertThat(client.unsettled()).isEqualTo(1);
        // The future completes on the callback executor, possibly after drain has returned.
        assertThat(first).succeedsWithin(PATIENCE);
        assertThat(second).isNotDone();
    }

    @Test
    void drainEndsWithTheSession() throws Exception {
        FakeRouter router = router("r1");
        router.ignoresRequests = true;
        PeerLinkClient client = connect(router);
        CompletableFuture<SendReceipt> send = client.sendAsync(text("x"));
        Thread drainer = new Thread(() -> client.drain(Duration.ofMinutes(5)));
        drainer.start();
        await().until(() -> drainer.getState() == Thread.State.TIMED_WAITING);

        router.streams.forEach(stream ->
                stream.refuse(FakeCluster.error(io.peerlink.protocol.v1.ErrorCode.SESSION_REPLACED, "by another")));

        assertThat(errorOf(send)).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        drainer.join(20_000);
        assertThat(drainer.isAlive()).isFalse();
    }

    @Test
    void closeReleasesTheIncarnationWhenAllRequestsAreSettled() {
        FakeRouter router = router("r1");
        PeerLinkClient client = connect(router);
        client.send(text("x"));

        client.close();

        assertThat(router.frames(ClientFrame.KindCase.DETACH))
                .singleElement()
                .matches(frame -> frame.getDetach().getForgetIncarnation());
    }
}
