package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SendEnvelopesTest {
    private static final OutgoingMessage PLAIN = OutgoingMessage.text("bob", "first");

    private final SendEnvelopes envelopes = new SendEnvelopes();

    @Test
    void messagesThatDifferOnlyInTheirBodiesShareAnEnvelope() {
        assertThat(envelopes.of(PLAIN)).isSameAs(envelopes.of(OutgoingMessage.text("bob", "second")));
    }

    @Test
    void aMessageNeverGetsTheEnvelopeOfADifferentOne() {
        List<OutgoingMessage> messages = List.of(
                PLAIN,
                OutgoingMessage.text("carol", "first"),
                PLAIN.withContentType("application/json"),
                PLAIN.withTtl(Duration.ofMinutes(1)),
                PLAIN.withHeader("trace", "1"),
                PLAIN.withHeader("trace", "2"),
                PLAIN.inReplyTo(new MessageId("alice~bob", 1)),
                PLAIN.withoutReceipts(),
                PLAIN.withIdempotencyKey("key"),
                PLAIN.withOrderKey("key"));
        assertThat(messages.stream().map(envelopes::of)).doesNotHaveDuplicates();
        for (OutgoingMessage earlier : messages) {
            for (OutgoingMessage later : messages) {
                envelopes.of(earlier);
                assertThat(envelopes.of(later)).isEqualTo(new SendEnvelopes().of(later));
            }
        }
    }
}
