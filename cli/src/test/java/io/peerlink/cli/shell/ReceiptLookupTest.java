package io.peerlink.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.HistoryPage;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Receipt;
import io.peerlink.client.encryption.Opener;
import io.peerlink.protocol.v1.Messages;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Uses a history in which this peer sent every third message. */
final class ReceiptLookupTest {
    private static final long FROM = 10;
    private static final long UP_TO = 3_509;

    private final List<Integer> pages = new ArrayList<>();

    @Test
    void longRangeIsReadPageByPageAndNoFurther() {
        Receipt receipt = new Receipt(
                Receipt.Kind.DELIVERED, "bob", "alice~bob", FROM, UP_TO, Instant.EPOCH, Optional.empty(), false);

        List<MessageId> ours =
                new ReceiptLookup(new SentLog(), client(), receipt).ours().join();

        assertThat(ours)
                .hasSize(1_166)
                .isSortedAccordingTo((one, other) -> Long.compare(one.sequence(), other.sequence()));
        assertThat(ours.get(0).sequence()).isEqualTo(12);
        assertThat(pages).containsExactly(1_000, 1_000, 1_000, 500);
    }

    /** Each group member sends a receipt for the same messages. */
    @Test
    void aRangeIsReadOnce() {
        SentLog log = new SentLog();
        for (String peer : List.of("bob", "cat")) {
            assertThat(new ReceiptLookup(log, client(), receipt(Receipt.Kind.DELIVERED, peer, 10, 20))
                            .ours()
                            .join())
                    .hasSize(3);
        }
        assertThat(pages).hasSize(1);
    }

    @Test
    void messagesSentByThisSessionNeedNoHistoryQuery() {
        SentLog log = new SentLog();
        log.sent(new MessageId("alice~bob", FROM));
        Receipt receipt =
                new Receipt(Receipt.Kind.READ, "bob", "alice~bob", FROM, FROM, Instant.EPOCH, Optional.empty(), false);

        assertThat(new ReceiptLookup(log, client(), receipt).ours().join())
                .containsExactly(new MessageId("alice~bob", FROM));
        assertThat(pages).isEmpty();
    }

    @Test
    void receiptForAnUnknownConversationMatchesNoMessages() {
        assertThat(lookUp(ErrorCode.UNKNOWN_CONVERSATION).join()).isEmpty();
        assertThat(lookUp(ErrorCode.UNAVAILABLE)).isCompletedExceptionally();
    }

    private static CompletableFuture<List<MessageId>> lookUp(ErrorCode answer) {
        PeerLinkClient refused = (PeerLinkClient) Proxy.newProxyInstance(
                PeerLinkClient.class.getClassLoader(),
                new Class<?>[] {PeerLinkClient.class},
                (proxy, method, arguments) ->
                        CompletableFuture.failedFuture(new PeerLinkException(answer, "no", "", false)));
        return new ReceiptLookup(new SentLog(), refused, receipt(Receipt.Kind.DELIVERED, "bob", 1, 1)).ours();
    }

    @Test
    void expiredMessageIsNotReportedAsDelivered() {
        SentLog log = new SentLog();
        List<MessageId> three =
                List.of(new MessageId("alice~bob", 1), new MessageId("alice~bob", 2), new MessageId("alice~bob", 3));

        assertThat(log.concerned(receipt(Receipt.Kind.EXPIRED, "bob", 2, 2), three.subList(1, 2)))
                .hasSize(1);

        assertThat(log.concerned(receipt(Receipt.Kind.DELIVERED, "bob", 1, 3), three))
                .containsExactly(three.get(0), three.get(2));
        assertThat(log.concerned(receipt(Receipt.Kind.DELIVERED, "cat", 1, 3), three))
                .as("another recipient has it")
                .hasSize(3);
    }

    private static Receipt receipt(Receipt.Kind kind, String peer, long from, long upTo) {
        return new Receipt(kind, peer, "alice~bob", from, upTo, Instant.EPOCH, Optional.empty(), false);
    }

    private PeerLinkClient client() {
        return (PeerLinkClient) Proxy.newProxyInstance(
                PeerLinkClient.class.getClassLoader(),
                new Class<?>[] {PeerLinkClient.class},
                (proxy, method, arguments) -> method.getName().equals("name")
                        ? "alice"
                        : CompletableFuture.completedFuture(page((Long) arguments[1], (Integer) arguments[2])));
    }

    private HistoryPage page(long before, int limit) throws ReflectiveOperationException {
        pages.add(limit);
        // The constructor is internal to the SDK, so the test needs reflection.
        Constructor<HistoryMessage> constructor =
                HistoryMessage.class.getDeclaredConstructor(Messages.class, int.class, Opener.class);
        constructor.setAccessible(true);
        List<HistoryMessage> messages = new ArrayList<>();
        for (long sequence = before - limit; sequence < before; sequence++) {
            Messages run = Messages.newBuilder()
                    .setConversation("alice~bob")
                    .setFirstSequence(sequence)
                    .setSender(sequence % 3 == 0 ? "alice" : "bob")
                    .build();
            messages.add(constructor.newInstance(run, 0, Opener.none()));
        }
        return new HistoryPage(messages, true);
    }
}
