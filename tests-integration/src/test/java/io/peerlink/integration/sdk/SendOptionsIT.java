package io.peerlink.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.SendReceipt;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.SdkFixture;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Idempotency keys and charsets of messages that the SDK sends. */
@Tag("parallel")
final class SendOptionsIT extends SdkFixture {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.shared();

    SendOptionsIT() {
        super(ROUTER);
    }

    private static void awaitNewestFormat(PeerLinkClient client) {
        await().ignoreExceptions()
                .until(() -> client.send(OutgoingMessage.text(client.name(), "").withIdempotencyKey("probe")) != null);
    }

    @Test
    void aRestartedSenderRepeatsItsSendWithoutADuplicate() {
        Identity alice = Identity.generate("alice");
        PeerLinkClient bob = connect("bob");
        awaitNewestFormat(bob);
        OutgoingMessage order = OutgoingMessage.text("bob", "order").withIdempotencyKey("order-1");
        SendReceipt first = connect(builder(alice)).send(order);
        PeerLinkClient restarted = connect(builder(alice));

        List<CompletableFuture<SendReceipt>> repeats = List.of(restarted.sendAsync(order), restarted.sendAsync(order));

        assertThat(repeats).map(CompletableFuture::join).containsOnly(first);
        assertThat(failureOf(
                        restarted.sendAsync(OutgoingMessage.text("bob", "other").withIdempotencyKey("order-1"))))
                .isEqualTo(ErrorCode.IDEMPOTENCY_CONFLICT);
        assertThat(restarted.send(order.withIdempotencyKey("order-2")).id().sequence())
                .isEqualTo(2);
        assertThatThrownBy(() -> order.withIdempotencyKey("\n")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aSealedMessageCanBeRepeated(@TempDir Path keys) {
        PeerLinkClient carol = connect(builder(Identity.generate("carol")).endToEnd(keys));
        carol.keyPublished().join();
        awaitNewestFormat(carol);
        OutgoingMessage secret =
                OutgoingMessage.text("carol", "secret").sealed().withIdempotencyKey("once");

        SendReceipt first = carol.send(secret);

        assertThat(carol.send(secret)).isEqualTo(first);
    }

    @Test
    void textIsReadInTheDeclaredCharset() {
        PeerLinkClient dave = connect("dave");

        dave.send(OutgoingMessage.bytes(
                "dave", "K\u00f6ln".getBytes(StandardCharsets.ISO_8859_1), "text/plain; charset=ISO-8859-1"));

        assertThat(dave.history("dave", 0, 1).join().messages().get(0).text()).isEqualTo("K\u00f6ln");
    }
}
