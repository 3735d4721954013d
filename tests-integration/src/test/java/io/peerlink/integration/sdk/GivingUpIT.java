package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.Failure;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Receipt;
import io.peerlink.client.SubscribeOptions;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.ReceiptKind;
import io.peerlink.protocol.v1.RecipientState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Attempt limits and rejection in an inbox, and FAILED at the sender. */
@Tag("parallel")
final class GivingUpIT extends SdkFixture {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.shared();

    GivingUpIT() {
        super(ROUTER);
    }

    @Test
    void theInboxMovesOnAfterTheAttemptLimit() {
        PeerLinkClient alice = connect("limit-alice");
        PeerLinkClient bob = connect("limit-bob");
        List<Receipt> receipts = new CopyOnWriteArrayList<>();
        alice.onReceipt(receipts::add);
        alice.subscribeToReceipts();
        MessageId poison = send(alice, bob, "poison");
        MessageId good = send(alice, bob, "good");

        bob.subscribe(SubscribeOptions.auto().withMaxAttempts(3).withBackoff(Duration.ofMillis(1)), message -> {
            if (message.text().equals("poison")) {
                throw new IOException("attempt " + message.attempt());
            }
        });

        assertThat(failureOf(alice.track(poison).delivered("limit-bob"))).isEqualTo(ErrorCode.MESSAGE_FAILED);
        assertThat(alice.track(good).delivered("limit-bob")).succeedsWithin(PATIENCE);
        assertThat(state(alice, poison)).isEqualTo(MessageStatus.State.FAILED);
        await().until(() -> receipts.size() == 2);
        assertThat(receipts).extracting(Receipt::kind).containsExactly(Receipt.Kind.FAILED, Receipt.Kind.DELIVERED);
        assertThat(receipts.get(0).failure()).contains(new Failure("attempt 3", 3));
    }

    @Test
    void aSenderSeesAManualRejectionAsFailed() {
        PeerLinkClient alice = connect("manual-alice");
        PeerLinkClient bob = connect("manual-bob");
        List<Receipt> receipts = new CopyOnWriteArrayList<>();
        alice.onReceipt(receipts::add);
        alice.subscribeToReceipts();
        MessageId first = send(alice, bob, "1");
        MessageId second = send(alice, bob, "2");
        List<IncomingMessage> held = new CopyOnWriteArrayList<>();
        bob.subscribe(SubscribeOptions.manual(), held::add);
        await().until(() -> held.size() == 2);

        held.get(1).ack();
        held.get(1).reject("too late");
        held.get(0).reject("x".repeat(10_000_000));
        held.get(0).ack();

        assertThat(failureOf(alice.track(first).delivered("manual-bob"))).isEqualTo(ErrorCode.MESSAGE_FAILED);
        assertThat(alice.track(second).delivered("manual-bob")).succeedsWithin(PATIENCE);
        MessageStatus.RecipientStatus status =
                alice.status(first).join().recipients().get(0);
        assertThat(status.state()).isEqualTo(MessageStatus.State.FAILED);
        assertThat(status.failure()).contains(new Failure("x".repeat(500), 1));
        await().until(() -> receipts.size() == 2);
        assertThat(receipts).extracting(Receipt::kind).containsExactly(Receipt.Kind.FAILED, Receipt.Kind.DELIVERED);
    }

    @Test
    void aGrpcClientGetsTheFailureWithoutAskingForIt() {
        Identity sender = Identity.generate("raw-alice");
        PeerLinkClient alice = connect(builder(sender));
        PeerLinkClient bob = connect("raw-bob");
        bob.subscribe(message -> message.reject("no"));
        MessageId id = send(alice, bob, "1");

        try (RawSession raw = RawSession.open(ROUTER.address())) {
            String token = raw.attach(sender).getSessionToken();
            raw.send(Frames.subscribe(1));

            assertThat(raw.next().getDeliveries().getDeliveries(0).getReceipt().getKind())
                    .isEqualTo(ReceiptKind.FAILED);
            GetStatusRequest request = GetStatusRequest.newBuilder()
                    .setConversation(id.conversation())
                    .setSequence(id.sequence())
                    .build();
            assertThat(raw.queries(token).getStatus(request).getRecipients(0).getState())
                    .isEqualTo(RecipientState.STATE_FAILED);
        }
    }

    @Test
    void badOptionsAreRefused() {
        assertThatThrownBy(() -> SubscribeOptions.auto().withMaxAttempts(-1))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> SubscribeOptions.auto().withBackoff(Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
