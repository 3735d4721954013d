package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.peerlink.client.ClientBuilder;
import io.peerlink.client.CursorStore;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus.State;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.SubscribeOptions;
import io.peerlink.client.Subscription;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What the SDK hands to a handler, and what it confirms, agrees with the state that the sender sees. */
@Tag("parallel")
@Tag("extended")
final class ReceivingEndIT extends SdkFixture {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne();

    ReceivingEndIT() {
        super(CLUSTER);
    }

    @Test
    void aPrefetchedMessageThatExpiredIsNotHandled() {
        PeerLinkClient sender = connect("ttl-sender");
        PeerLinkClient receiver = connect("ttl-receiver");
        PausedHandler handler = new PausedHandler();
        Subscription subscription = receiver.subscribe(handler);
        send(sender, receiver, "slow");
        MessageId expiring = sender.send(
                        OutgoingMessage.text(receiver.name(), "expiring").withTtl(Duration.ofSeconds(2)))
                .id();
        MessageId last = send(sender, receiver, "last");
        await().until(() -> subscription.waiting() == 3);
        await().until(() -> state(sender, expiring) == State.EXPIRED);

        handler.resume();

        await().until(() -> state(sender, last) == State.DELIVERED);
        assertThat(handler.texts()).containsExactly("slow", "last");
    }

    @Test
    void aFailingHandlerDoesNotGetAnExpiredMessageAgain() {
        PeerLinkClient sender = connect("retry-sender");
        PeerLinkClient receiver = connect("retry-receiver");
        receiver.subscribe(message -> {
            if (message.text().equals("poison")) {
                throw new IllegalStateException("on purpose");
            }
        });

        MessageId poison = sender.send(
                        OutgoingMessage.text(receiver.name(), "poison").withTtl(Duration.ofSeconds(1)))
                .id();
        MessageId next = send(sender, receiver, "next");

        await().until(() -> state(sender, next) == State.DELIVERED);
        assertThat(state(sender, poison)).isEqualTo(State.EXPIRED);
    }

    @Test
    void prefetchedMessagesOfAGroupThatRemovedThePeerAreNotHandled() {
        PeerLinkClient owner = connect("left-owner");
        PeerLinkClient member = connect("left-member");
        owner.createGroup("left-group").join();
        member.joinGroup("left-group").join();
        PausedHandler handler = new PausedHandler();
        Subscription subscription = member.subscribe(handler);
        send(owner, member, "slow");
        MessageId toGroup =
                owner.send(OutgoingMessage.text("left-group", "to the group")).id();
        await().until(() -> subscription.waiting() == 2);
        owner.manage("left-group").remove(member.name()).join();
        // The router reports the removal before it pushes this message.
        MessageId last = send(owner, member, "last");
        await().until(() -> subscription.waiting() == 3);

        handler.resume();

        await().until(() -> state(owner, last) == State.DELIVERED);
        assertThat(state(owner, toGroup)).isEqualTo(State.LEFT);
        assertThat(handler.texts()).containsExactly("slow", "last");
    }

    @Test
    @RouterProcesses(1)
    void aPausedSessionGetsEverythingThatAnotherSessionConfirmedAlsoAfterARestart() {
        PeerLinkClient sender = connect("shared-sender");
        Identity peer = Identity.generate("shared-receiver");
        PeerLinkClient fast = connect(builder(peer));
        PeerLinkClient slow = connect(builder(peer));
        PausedHandler handler = new PausedHandler();
        slow.subscribe(handler);
        send(sender, slow, "first");
        await().until(() -> handler.texts().size() == 1);
        fast.subscribe(message -> {});
        MessageId last = sendMany(sender, slow, 1_500);
        await().until(() -> state(sender, last) == State.DELIVERED);
        CLUSTER.kill(CLUSTER.leader());
        CLUSTER.startAll();

        handler.resume();

        await().untilAsserted(() -> assertThat(handler.texts().size()).isEqualTo(1_501));
        assertThat(handler.texts().subList(1, 1_501)).isEqualTo(numbers(1_500));
        assertThat(errors).isEmpty();
    }

    @Test
    void drainWaitsForTheRunningHandlerAndConfirmsItsMessage() {
        PeerLinkClient sender = connect("drain-sender");
        PeerLinkClient receiver = connect("drain-receiver");
        PausedHandler handler = new PausedHandler();
        Subscription subscription = receiver.subscribe(handler);
        MessageId running = send(sender, receiver, "running");
        await().until(() -> handler.texts().size() == 1);
        subscription.close();

        assertThat(receiver.drain(Duration.ofMillis(200))).isFalse();
        CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS).execute(handler::resume);
        assertThat(receiver.drain(PATIENCE)).isTrue();
        receiver.close();

        await().until(() -> state(sender, running) == State.DELIVERED);
    }

    @Test
    void drainInsideTheHandlerDoesNotWaitForThatHandler() {
        PeerLinkClient sender = connect("self-drain-sender");
        PeerLinkClient receiver = connect("self-drain-receiver");
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        receiver.subscribe(message -> drained.complete(receiver.drain(Duration.ofSeconds(20))));

        send(sender, receiver, "x");

        assertThat(drained).succeedsWithin(PATIENCE).isEqualTo(true);
    }

    @Test
    void aClosedClientHoldsNoCursorFileOpen(@TempDir Path directory) throws IOException {
        Path descriptors = Path.of("/proc/self/fd");
        assumeTrue(Files.isDirectory(descriptors), "needs /proc");
        Path file = directory.toRealPath().resolve("cursor");
        CursorStore store = CursorStore.file(file);
        PeerLinkClient sender = connect("file-sender");
        PeerLinkClient receiver =
                connect(builder(Identity.generate("file-receiver")).cursorStore(store));
        receiver.subscribe(message -> {});
        MessageId sent = send(sender, receiver, "x");
        await().until(() -> state(sender, sent) == State.DELIVERED);

        receiver.close();

        try (Stream<Path> open = Files.list(descriptors)) {
            assertThat(open.filter(descriptor -> pointsTo(descriptor, file))).isEmpty();
        }
        assertThat(file).isNotEmptyFile();
    }

    private static boolean pointsTo(Path descriptor, Path file) {
        try {
            return Files.readSymbolicLink(descriptor).equals(file);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    @Test
    void aTrackerCompletesWithoutASubscription() {
        PeerLinkClient sender = connect("track-sender");
        PeerLinkClient receiver = connect("track-receiver");
        MessageId id = send(sender, receiver, "x");
        var delivered = sender.track(id).delivered(receiver.name());
        var read = sender.track(id).read(receiver.name());

        receiver.subscribe(IncomingMessage::markRead);

        assertThat(delivered).succeedsWithin(PATIENCE);
        assertThat(read).succeedsWithin(PATIENCE);
    }

    @Test
    void aTrackerCompletesAfterAnEarlierSessionConfirmedTheReceipt() {
        Identity peer = Identity.generate("late-sender");
        PeerLinkClient earlier = connect(builder(peer));
        PeerLinkClient receiver = connect("late-receiver");
        receiver.subscribe(message -> {});
        Subscription receipts = earlier.subscribeToReceipts();
        MessageId id = send(earlier, receiver, "x");
        await().until(() -> receipts.confirmed() == 1);
        assertThat(earlier.drain(PATIENCE)).isTrue();
        earlier.close();

        PeerLinkClient later = connect(builder(peer));
        later.subscribeToReceipts();

        assertThat(later.track(id).delivered(receiver.name())).succeedsWithin(PATIENCE);
    }

    @Test
    void aTrackerFailsForAPeerOrAMessageThatCanHaveNoReceipt() {
        PeerLinkClient sender = connect("never-sender");
        MessageId id = send(sender, connect("never-receiver"), "x");
        sender.subscribeToReceipts();

        var otherPeer = sender.track(id).delivered("carol");
        var otherMessage = sender.track(new MessageId(id.conversation(), 99)).delivered("never-receiver");

        assertThat(failureOf(otherPeer)).isEqualTo(ErrorCode.UNKNOWN_NAME);
        assertThat(failureOf(otherMessage)).isEqualTo(ErrorCode.UNKNOWN_MESSAGE);
    }

    @Test
    void prefetchIsLimitedInBytesByDefault() {
        PeerLinkClient sender = connect("bytes-sender");
        PeerLinkClient receiver = connect("bytes-receiver");
        PausedHandler handler = new PausedHandler();
        Subscription subscription = receiver.subscribe(handler);
        MessageId last = sendLarge(sender, receiver, 100);

        // The 8 MiB limit equals 32 of these messages. The message in the handler also counts as waiting.
        await().during(Duration.ofSeconds(1)).until(() -> subscription.waiting() >= 32 && subscription.waiting() <= 34);

        handler.resume();
        await().until(() -> state(sender, last) == State.DELIVERED);
    }

    @Test
    void aProgramThatConfirmsInBatchesLargerThanThePrefetchLimitGetsThemAll() {
        PeerLinkClient sender = connect("batch-sender");
        ClientBuilder builder = builder(Identity.generate("batch-receiver"));
        PeerLinkClient receiver = connect(builder);
        List<IncomingMessage> batch = new CopyOnWriteArrayList<>();
        receiver.subscribe(SubscribeOptions.manual(), batch::add);

        sendLarge(sender, receiver, 50);

        await().until(() -> batch.size() == 50);
    }

    private static MessageId sendLarge(PeerLinkClient sender, PeerLinkClient receiver, int count) {
        OutgoingMessage large = OutgoingMessage.text(receiver.name(), "x".repeat(256 * 1024));
        for (int i = 1; i < count; i++) {
            sender.sendAsync(large);
        }
        return sender.send(large).id();
    }
}
