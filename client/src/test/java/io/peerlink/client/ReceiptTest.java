package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.ReceiptKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ReceiptTest extends ClientFixture {
    private final FakeRouter router = router("r1");

    @Test
    void receivesReceiptsForMessagesOfOtherSessions() {
        cluster.addReceipt(ReceiptKind.DELIVERED, "bob", 1, 17);
        List<Receipt> receipts = new CopyOnWriteArrayList<>();
        PeerLinkClient client = connect(router);
        client.onReceipt(receipts::add);

        client.subscribe(message -> {});

        await().until(() -> cluster.cursor() == 1);
        assertThat(receipts)
                .containsExactly(new Receipt(
                        Receipt.Kind.DELIVERED,
                        "bob",
                        "alice~bob",
                        1,
                        17,
                        Instant.ofEpochMilli(9),
                        Optional.empty(),
                        false));
    }

    @Test
    void tracksOneMessage() {
        PeerLinkClient client = connect(router);
        client.subscribe(message -> {});
        DeliveryTracker tracker = client.track(client.send(text("x")).id());
        List<Receipt.Kind> changes = new CopyOnWriteArrayList<>();
        tracker.onChange((peer, kind) -> changes.add(kind));
        CompletableFuture<Instant> read = tracker.read("bob");

        cluster.addReceipt(ReceiptKind.DELIVERED, "bob", 1, 5);
        cluster.addReceipt(ReceiptKind.READ, "bob", 1, 5);
        router.pump();

        assertThat(read.join()).isEqualTo(Instant.ofEpochMilli(9));
        assertThat(tracker.delivered("Bob").join()).isEqualTo(Instant.ofEpochMilli(9));
        await().untilAsserted(() -> assertThat(changes).containsExactly(Receipt.Kind.DELIVERED, Receipt.Kind.READ));
    }

    /** This includes Errors, such as a failed assertion or a missing class. */
    @Test
    void listenersThatThrowDoNotStopTheInbox() {
        cluster.addReceipt(ReceiptKind.DELIVERED, "bob", 1, 1);
        cluster.addMessage("bob", "x");
        PeerLinkClient client = start(builder(router).errorListener(new ErrorListener() {
                    @Override
                    public void handlerFailed(IncomingMessage message, Throwable error) {
                        throw new AssertionError("on purpose");
                    }

                    @Override
                    public void failed(PeerLinkException error) {
                        throw new AssertionError("on purpose");
                    }
                }))
                .connect();
        client.onReceipt(receipt -> {
            throw new AssertionError("on purpose");
        });

        client.subscribe(message -> {
            if (!message.redelivered()) {
                throw new IllegalStateException("not now");
            }
        });

        await().until(() -> cluster.cursor() == 2);
    }

    @Test
    void newTrackerSeesEarlierReceipts() {
        cluster.addReceipt(ReceiptKind.DELIVERED, "bob", 1, 1);
        PeerLinkClient client = connect(router);
        client.subscribe(message -> {});
        await().until(() -> cluster.cursor() == 1);

        DeliveryTracker tracker = client.track(MessageId.parse("alice~bob/1"));

        assertThat(tracker.states()).containsEntry("bob", Receipt.Kind.DELIVERED);
        assertThat(tracker.delivered("bob")).isCompleted();
    }

    @Test
    void finalStateIsNotOverwritten() {
        PeerLinkClient client = connect(router);
        client.subscribe(message -> {});
        DeliveryTracker tracker = client.track(MessageId.parse("alice~bob/2"));
        cluster.addReceipt(ReceiptKind.EXPIRED, "bob", 2, 2);

        cluster.addReceipt(ReceiptKind.DELIVERED, "bob", 1, 3);
        router.pump();

        await().until(() -> cluster.cursor() == 2);
        assertThat(tracker.states()).containsEntry("bob", Receipt.Kind.EXPIRED);
        assertThat(errorOf(tracker.delivered("bob"))).isEqualTo(ErrorCode.MESSAGE_EXPIRED);
    }

    @Test
    void closingFailsPendingAndLaterTrackerFutures() {
        cluster.addReceipt(ReceiptKind.DELIVERED, "bob", 1, 1);
        PeerLinkClient client = connect(router);
        client.subscribe(message -> {});
        DeliveryTracker delivered = client.track(MessageId.parse("alice~bob/1"));
        delivered.delivered("bob").join();

        client.close();

        assertThat(errorOf(delivered.read("bob"))).isEqualTo(ErrorCode.CLIENT_CLOSED);
        DeliveryTracker late = client.track(MessageId.parse("alice~bob/2"));
        assertThat(errorOf(late.delivered("bob"))).isEqualTo(ErrorCode.CLIENT_CLOSED);
    }

    @Test
    void permanentRejectionFailsPendingTrackerFutures() {
        PeerLinkClient client = connect(router);
        CompletableFuture<Instant> open =
                client.track(MessageId.parse("alice~bob/1")).delivered("bob");

        router.streams.forEach(stream ->
                stream.refuse(FakeCluster.error(io.peerlink.protocol.v1.ErrorCode.SESSION_REPLACED, "replaced")));

        assertThat(errorOf(open)).isEqualTo(ErrorCode.SESSION_REPLACED);
    }
}
