package io.peerlink.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Receipt;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.protocol.v1.GetHistoryRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Headers and {@code in_reply_to} through the SDK. */
@Tag("parallel")
final class HeadersIT extends SdkFixture {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.shared();

    private final List<IncomingMessage> received = new CopyOnWriteArrayList<>();

    HeadersIT() {
        super(ROUTER);
    }

    @Test
    void eachMessageOfABurstKeepsItsOwnLargeHeaders() {
        PeerLinkClient alice = connect("burst-alice");
        PeerLinkClient bob = connect("burst-bob");
        // Creating a token waits until the cluster has raised its format. Headers need the same format.
        alice.tokens().create(Set.of(), Optional.empty(), "").join();
        List<String> values =
                IntStream.range(0, 1_500).mapToObj(i -> i + "x".repeat(4_000)).toList();

        values.stream()
                .map(value -> alice.sendAsync(
                        OutgoingMessage.text("burst-bob", "same").withHeader("N", value)))
                .toList()
                .forEach(CompletableFuture::join);
        bob.subscribe(received::add);

        await().until(() -> received.size() == values.size());
        assertThat(received.stream()
                        .map(message -> message.headers().get("n"))
                        .toList()
                        .equals(values))
                .isTrue();
        assertThat(bob.history("burst-alice", 0, 1_000).join().more()).isTrue();
    }

    @Test
    void aMessageWithoutReceiptsHasAStatusAndNoReceipt() {
        PeerLinkClient alice = connect("quiet-alice");
        PeerLinkClient bob = connect("quiet-bob");
        alice.tokens().create(Set.of(), Optional.empty(), "").join();
        MessageId quiet = alice.send(OutgoingMessage.text("quiet-bob", "1").withoutReceipts())
                .id();
        alice.send(OutgoingMessage.text("quiet-bob", "2"));
        List<Receipt> receipts = new CopyOnWriteArrayList<>();
        alice.onReceipt(receipts::add);
        alice.subscribeToReceipts();

        bob.subscribe(received::add);

        await().until(() -> !receipts.isEmpty());
        assertThat(receipts).extracting(Receipt::fromSequence).containsExactly(2L);
        assertThat(alice.status(quiet).join().recipients())
                .extracting(recipient -> recipient.state())
                .containsExactly(MessageStatus.State.DELIVERED);
    }

    @Test
    void aSealedMessageHidesItsHeadersFromRouters(@TempDir Path keys) {
        Identity bobKey = Identity.generate("sealed-bob");
        PeerLinkClient alice =
                connect(builder(Identity.generate("sealed-alice")).endToEnd(keys));
        PeerLinkClient bob = connect(builder(bobKey).endToEnd(keys));
        bob.keyPublished().join();
        MessageId original = MessageId.parse("team/4");

        alice.send(OutgoingMessage.text("sealed-bob", "hello")
                .withHeader("secret", "1")
                .inReplyTo(original)
                .sealed());
        bob.subscribe(received::add);

        await().until(() -> received.size() == 1);
        assertThat(received.get(0).headers()).isEqualTo(Map.of("secret", "1"));
        assertThat(received.get(0).inReplyTo()).contains(original);
        try (RawSession raw = RawSession.open(ROUTER.address())) {
            var stored = raw.queries(raw.attach(bobKey).getSessionToken())
                    .getHistory(GetHistoryRequest.newBuilder()
                            .setConversation("sealed-alice~sealed-bob")
                            .build())
                    .getMessages(0);
            assertThat(stored.getHeadersList()).isEmpty();
            assertThat(stored.getInReplyTo()).isEmpty();
        }
        assertThat(failureOf(alice.sendAsync(OutgoingMessage.text("sealed-bob", "x")
                        .withHeader("a", "\n")
                        .sealed())))
                .isEqualTo(ErrorCode.BAD_HEADERS);
    }
}
