package io.peerlink.client.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.client.CursorStore;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.ReadMark;
import io.peerlink.client.SubscribeOptions;
import io.peerlink.client.callback.SerialExecutor;
import io.peerlink.client.encryption.Opener;
import io.peerlink.protocol.v1.Deliveries;
import io.peerlink.protocol.v1.Delivery;
import io.peerlink.protocol.v1.InboxRange;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.ReceiptKind;
import io.peerlink.protocol.v1.RejectDelivery;
import io.peerlink.protocol.v1.Subscribe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests an inbox on a single thread, with a fake session. */
class InboxTest {
    private final List<String> handled = new ArrayList<>();
    private final List<PeerLinkException> errors = new ArrayList<>();
    private final List<Runnable> later = new ArrayList<>();
    private final List<List<InboxRange>> expiries = new ArrayList<>();
    private CompletableFuture<Void> expiry = new CompletableFuture<>();
    private final List<RejectDelivery> rejections = new ArrayList<>();
    private final CompletableFuture<Void> rejection = new CompletableFuture<>();
    private long nanoTime;
    private long stored;
    private boolean cannotOpen;
    private boolean cannotWait;

    private final Inbox inbox = new Inbox(
            new InboxSettings("alice", 10, 8, Optional.of(new Store()), new Errors(), (run, offset, source) -> {
                requireMemory(cannotOpen);
                return Opener.none().open(run, offset, source);
            }),
            new SerialExecutor(Runnable::run),
            new Host(),
            new ReceiptBook());

    @BeforeEach
    void loadCursor() {
        inbox.knowsCursor("cluster");
    }

    private static void requireMemory(boolean none) {
        if (none) {
            throw new OutOfMemoryError("on purpose");
        }
    }

    private void deliver(long sequence) {
        assertThat(deliver(sequence, "bob", "")).isTrue();
    }

    private boolean deliver(long sequence, String sender, String group) {
        return inbox.receive(Deliveries.newBuilder()
                .addDeliveries(Delivery.newBuilder()
                        .setInboxSequence(sequence)
                        .setMessages(Messages.newBuilder()
                                .setConversation("alice~bob")
                                .setSender(sender)
                                .setGroup(group)
                                .setFirstSequence(sequence)
                                .addBodies(ByteString.copyFromUtf8("m" + sequence))))
                .setUpToInboxSequence(sequence)
                .build());
    }

    /** Applications display the sender and group next to verification marks, so a router must not be able to spoof them. */
    @Test
    void rejectsASpoofedSenderOrGroup() {
        inbox.subscribe(SubscribeOptions.auto(), message -> handled.add(message.text()));

        assertThat(deliver(1, "bob [sealed]", "")).isFalse();
        assertThat(deliver(1, "bob", "team")).isFalse();
        assertThat(deliver(1, "bob", "")).isTrue();
    }

    @Test
    void theCursorPassesARejectedMessageOnlyAfterTheOutcome() {
        inbox.subscribe(SubscribeOptions.auto().withMaxAttempts(2), message -> {
            handled.add(message.text() + "#" + message.attempt());
            if (message.text().equals("m1")) {
                throw new IllegalStateException("broken");
            }
        });
        deliver(1);
        deliver(2);
        later.remove(0).run();

        assertThat(handled).containsExactly("m1#1", "m1#2", "m2#1");
        assertThat(rejections).singleElement().satisfies(request -> {
            assertThat(request.getInboxSequence()).isEqualTo(1);
            assertThat(request.getFailure().getReason()).isEqualTo("broken");
            assertThat(request.getFailure().getAttempts()).isEqualTo(2);
        });
        assertThat(inbox.confirmed()).isZero();
        assertThat(stored).isZero();
        assertThat(inbox.idle()).isNotDone();

        rejection.complete(null);

        assertThat(inbox.confirmed()).isEqualTo(2);
        assertThat(stored).isEqualTo(2);
    }

    @Test
    void aMessageThatCouldNotBeOpenedIsTriedAgain() {
        inbox.subscribe(SubscribeOptions.auto(), message -> handled.add(message.text()));
        cannotOpen = true;
        deliver(1);
        deliver(2);
        assertThat(errors).hasSize(1);

        cannotOpen = false;
        later.remove(0).run();

        assertThat(handled).containsExactly("m1", "m2");
        assertThat(inbox.confirmed()).isEqualTo(2);
    }

    @Test
    void sessionTickResumesHandlingIfTheRetryCannotBeScheduled() {
        inbox.subscribe(SubscribeOptions.auto(), message -> handled.add(message.text()));
        cannotOpen = true;
        cannotWait = true;
        deliver(1);
        cannotOpen = false;

        inbox.resumeHandling();

        assertThat(later).isEmpty();
        assertThat(handled).containsExactly("m1");
    }

    @Test
    void anOverdueMessageIsSkippedButNotConfirmedBeforeTheRouterEndedIt() {
        List<Instant> expiryTimes = new ArrayList<>();
        inbox.subscribe(SubscribeOptions.auto(), message -> {
            handled.add(message.text());
            expiryTimes.add(message.expiresAt());
            nanoTime += Duration.ofSeconds(6).toNanos();
        });

        inbox.receive(expiringAt(60_000, 3_000, 60_000).setClockMs(1_000).build());

        assertThat(handled).containsExactly("m1", "m3");
        assertThat(expiryTimes).containsOnly(Instant.ofEpochMilli(60_000));
        assertThat(expiries)
                .containsExactly(
                        List.of(InboxRange.newBuilder().setFirst(2).setLast(2).build()));
        CompletableFuture<Void> idle = inbox.idle();
        CompletableFuture<Void> failed = expiry;
        expiry = new CompletableFuture<>();
        failed.completeExceptionally(new IllegalStateException("no leader"));
        assertThat(List.of(inbox.confirmed(), stored)).containsOnly(1L);
        assertThat(idle).isNotDone();

        later.remove(0).run();
        expiry.complete(null);

        assertThat(List.of(inbox.confirmed(), stored)).containsOnly(3L);
        assertThat(idle).isCompleted();
    }

    @Test
    void withoutTheRoutersClockOnlyReportedExpiriesAreSkipped() {
        inbox.subscribe(SubscribeOptions.auto(), message -> handled.add(message.text()));

        inbox.receive(expiringAt(1, 1, 1)
                .addEnded(InboxRange.newBuilder().setFirst(2).setLast(2))
                .build());

        assertThat(handled).containsExactly("m1", "m3");
        assertThat(expiries).isEmpty();
        assertThat(inbox.confirmed()).isEqualTo(3);
    }

    @Test
    void resubscribeReportsTheNewestEntryAndConfirmsNothingAfterIt() {
        inbox.subscribe(SubscribeOptions.auto(), message -> {});
        assertThat(inbox.subscribeFrame(0, 0).getResume()).isFalse();
        inbox.receive(expiringAt(0, 0).setUpToInboxSequence(5).build());
        assertThat(inbox.confirmed()).isEqualTo(5);

        Subscribe again = inbox.subscribeFrame(0, 9);

        assertThat(again.getResume()).isTrue();
        assertThat(again.getLastReceived().getInboxSequence()).isEqualTo(2);
        assertThat(again.getLastReceived().getAtMs()).isEqualTo(500);
        assertThat(List.of(again.getAfterInboxSequence(), inbox.confirmed())).containsOnly(2L);
        assertThat(inbox.discardStoredCursor()).isFalse();
    }

    @Test
    void reconnectsDoNotRaiseTheByteLimit() {
        inbox.subscribe(SubscribeOptions.auto(), message -> {});
        assertThat(inbox.subscribeFrame(0, 0).getCreditBytes()).isEqualTo(8);
        cannotOpen = true;
        inbox.receive(expiringAt(0, 0, 0, 0, 0).build());

        assertThat(inbox.subscribeFrame(0, 5).getCreditBytes()).isZero();

        cannotOpen = false;
        later.remove(0).run();
        assertThat(inbox.takeCredit().orElseThrow().getBytes()).isEqualTo(8);
    }

    @Test
    void ackOfReceiptsIsUrgentOnlyWithAMessageOrAWaitingCaller() {
        inbox.subscribe(SubscribeOptions.auto(), message -> {});
        inbox.subscribeFrame(0, 0);
        deliverReceipt(1);
        assertThat(inbox.confirmed()).isEqualTo(1);
        assertThat(inbox.urgentlyConfirmed()).isZero();

        deliver(2);
        deliverReceipt(3);
        assertThat(inbox.urgentlyConfirmed()).isEqualTo(2);

        assertThat(inbox.neededFor("alice~bob", 0)).isEqualTo(3);
        assertThat(inbox.urgentlyConfirmed()).isEqualTo(3);
    }

    private void deliverReceipt(long sequence) {
        Deliveries.Builder frame = Deliveries.newBuilder().setUpToInboxSequence(sequence);
        frame.addDeliveriesBuilder()
                .setInboxSequence(sequence)
                .getReceiptBuilder()
                .setKind(ReceiptKind.DELIVERED)
                .setPeer("bob")
                .setConversation("alice~bob")
                .setFromSequence(1)
                .setUpToSequence(1);
        assertThat(inbox.receive(frame.build())).isTrue();
    }

    /** Returns a frame of messages m1, m2, ... with these expiry times. */
    private static Deliveries.Builder expiringAt(long... timesMs) {
        Deliveries.Builder frame = Deliveries.newBuilder().setUpToInboxSequence(timesMs.length);
        for (int sequence = 1; sequence <= timesMs.length; sequence++) {
            frame.addDeliveriesBuilder()
                    .setInboxSequence(sequence)
                    .getMessagesBuilder()
                    .setConversation("alice~bob")
                    .setSender("bob")
                    .setFirstSequence(sequence)
                    .setSentAtMs(500)
                    .setExpiresAtMs(timesMs[sequence - 1])
                    .addBodies(ByteString.copyFromUtf8("m" + sequence));
        }
        return frame;
    }

    private final class Store implements CursorStore {
        @Override
        public long load(String clusterId, String peer) {
            return stored;
        }

        @Override
        public void save(String clusterId, String peer, long inboxSequence) {
            stored = inboxSequence;
        }
    }

    private final class Errors implements ErrorListener {
        @Override
        public void handlerFailed(IncomingMessage message, Throwable error) {
            throw new AssertionError(error);
        }

        @Override
        public void failed(PeerLinkException error) {
            errors.add(error);
        }
    }

    private final class Host implements InboxHost {
        @Override
        public CompletableFuture<Void> reject(RejectDelivery request) {
            rejections.add(request);
            return rejection;
        }

        @Override
        public void wake() {}

        @Override
        public void after(Duration delay, Runnable task) {
            requireMemory(cannotWait);
            later.add(task);
        }

        @Override
        public long nanoTime() {
            return nanoTime;
        }

        @Override
        public CompletableFuture<Void> expire(List<InboxRange> ranges) {
            expiries.add(ranges);
            return expiry;
        }

        @Override
        public CompletableFuture<ReadMark> markRead(String conversation, long upToSequence, long inboxSequence) {
            throw new AssertionError("nobody marks");
        }
    }
}
