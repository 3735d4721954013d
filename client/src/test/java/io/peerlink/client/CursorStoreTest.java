package io.peerlink.client;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.ClientFrame;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the inbox position that a client persists across restarts. */
class CursorStoreTest extends ClientFixture {
    private final FakeRouter router = router("r1");
    private final List<String> handled = new CopyOnWriteArrayList<>();

    @Test
    void storedCursorPreventsRedeliveryAfterARestart(@TempDir Path directory) {
        addMessages(5);
        Path file = directory.resolve("cursor");
        PeerLinkClient before =
                start(builder(router).cursorStore(CursorStore.file(file))).connect();
        before.subscribe(message -> handled.add(message.text()));
        await().until(() -> handled.size() == 5);
        before.close();
        // Simulate acks that never reached the router.
        cluster.cursor = 0;
        cluster.addMessage("bob", "m5");

        PeerLinkClient after =
                start(builder(router).cursorStore(CursorStore.file(file))).connect();
        after.subscribe(message -> handled.add(message.text()));

        await().until(() -> cluster.cursor() == 6);
        assertThat(handled).isEqualTo(texts(0, 6));
    }

    @Test
    void fileStoreWorksOnAnInterruptedThread(@TempDir Path directory) {
        CursorStore store = CursorStore.file(directory.resolve("cursor"));
        store.save(FakeCluster.ID, "alice", 1);

        Thread.currentThread().interrupt();
        store.save(FakeCluster.ID, "alice", 2);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(store.load(FakeCluster.ID, "alice")).isEqualTo(2);

        store.save(FakeCluster.ID, "alice", 3);
        assertThat(store.load(FakeCluster.ID, "alice")).isEqualTo(3);
    }

    @Test
    void receiptDoesNotAdvanceTheStoredCursorPastAnUnconfirmedMessage(@TempDir Path directory) {
        addMessages(1);
        cluster.addReceipt(io.peerlink.protocol.v1.ReceiptKind.DELIVERED, "bob", 1, 1);
        CursorStore store = CursorStore.file(directory.resolve("cursor"));
        PeerLinkClient client = start(builder(router).cursorStore(store)).connect();
        List<IncomingMessage> messages = new CopyOnWriteArrayList<>();
        Subscription subscription = client.subscribe(SubscribeOptions.manual(), messages::add);
        await().until(() -> messages.size() == 1 && subscription.waiting() == 0);
        assertThat(store.load(cursorScope(), "alice")).isZero();

        messages.get(0).ack();

        assertThat(store.load(cursorScope(), "alice")).isEqualTo(2);
    }

    /** Returns the id under which the cursor is stored. It includes the epoch, because a new epoch reuses inbox sequences. */
    private String cursorScope() {
        return FakeCluster.ID + "@" + router.epoch;
    }

    private static CursorStore store(LongSupplier load, LongConsumer save) {
        return new CursorStore() {
            @Override
            public long load(String clusterId, String peer) {
                return load.getAsLong();
            }

            @Override
            public void save(String clusterId, String peer, long inboxSequence) {
                save.accept(inboxSequence);
            }
        };
    }

    @Test
    void onlyDeliveriesWaitForACursorStoreThatBlocks() {
        addMessages(2);
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Long> answer = new CompletableFuture<>();
        LongSupplier load = () -> {
            asked.complete(null);
            return answer.join();
        };
        PeerLinkClient client = start(builder(router).cursorStore(store(load, saved -> {})));
        client.subscribe(message -> handled.add(message.text()));
        asked.join();

        try {
            assertThat(client.sendAsync(text("x"))).succeedsWithin(PATIENCE);
        } finally {
            answer.complete(1L);
        }

        await().until(() -> cluster.cursor() == 2);
        assertThat(handled).containsExactly("m1");
    }

    @Test
    void readMarkWaitsUntilTheStoredCursorIsLoaded() {
        addMessages(1);
        CompletableFuture<Long> answer = new CompletableFuture<>();
        PeerLinkClient client = start(builder(router).cursorStore(store(answer::join, saved -> {})));
        client.subscribe(SubscribeOptions.manual(), message -> handled.add(message.text()));
        CompletableFuture<ReadMark> mark = client.markRead("alice~bob");
        assertThat(client.sendAsync(text("x"))).succeedsWithin(PATIENCE);
        assertThat(mark).isNotDone();

        answer.complete(0L);

        assertThat(mark).succeedsWithin(PATIENCE);
    }

    @Test
    void concurrentAcksNeverLowerTheStoredCursor() throws Exception {
        addMessages(2);
        CompletableFuture<Void> storing = new CompletableFuture<>();
        CompletableFuture<Void> slow = new CompletableFuture<>();
        AtomicLong stored = new AtomicLong();
        LongConsumer save = cursor -> {
            if (cursor == 1) {
                storing.complete(null);
                slow.join();
            }
            stored.set(cursor);
        };
        List<IncomingMessage> messages = new CopyOnWriteArrayList<>();
        PeerLinkClient client =
                start(builder(router).cursorStore(store(() -> 0, save))).connect();
        client.subscribe(SubscribeOptions.manual(), messages::add);
        await().until(() -> messages.size() == 2);

        Thread first = new Thread(messages.get(0)::ack);
        first.start();
        storing.join();
        Thread second = new Thread(messages.get(1)::ack);
        second.start();
        await().until(() -> second.getState() == Thread.State.BLOCKED || !second.isAlive());
        slow.complete(null);
        first.join();
        second.join();

        assertThat(stored).hasValue(2);
    }

    @Test
    void ignoresAStoredCursorFromAnEarlierClusterHistory(@TempDir Path directory) {
        Path file = directory.resolve("cursor");
        CursorStore.file(file).save(FakeCluster.ID, "alice", 50);
        addMessages(3);

        PeerLinkClient client =
                start(builder(router).cursorStore(CursorStore.file(file))).connect();
        client.subscribe(message -> handled.add(message.text()));

        await().until(() -> cluster.cursor() == 3);
        assertThat(CursorStore.file(file).load("another", "alice")).isZero();
    }

    /** The next session would treat a stored cursor as proof that the skipped messages were handled. */
    @Test
    void receiptsOnlySessionAcksButStoresNoCursor() {
        addMessages(1);
        cluster.addReceipt(io.peerlink.protocol.v1.ReceiptKind.DELIVERED, "bob", 1, 1);
        List<Long> stored = new CopyOnWriteArrayList<>();
        PeerLinkClient client =
                start(builder(router).cursorStore(store(() -> 0, stored::add))).connect();

        client.subscribeToReceipts();
        await().until(() -> !router.frames(ClientFrame.KindCase.CURSOR_ACK).isEmpty());
        client.close();

        assertThat(stored).isEmpty();
        assertThat(router.frames(ClientFrame.KindCase.SUBSCRIBE))
                .allMatch(frame -> frame.getSubscribe().getReceiptsOnly());
    }
}
