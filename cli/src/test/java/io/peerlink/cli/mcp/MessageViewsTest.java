package io.peerlink.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.Encryption;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.Reaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MessageViewsTest {
    @Test
    void showsTheEditTimeAndMarksReactionKeysAsUntrusted() {
        Envelope message = new Envelope(
                new MessageId("team", 1),
                "ann",
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                OutgoingMessage.TEXT,
                Map.of(),
                Encryption.NONE,
                2,
                Optional.of("hi"),
                false,
                false,
                Optional.of(Instant.EPOCH),
                List.of(new Reaction("+1", 2, true)));

        assertThat(new MessageViews(100).view(message).toMap())
                .containsEntry("edited_at", "1970-01-01T00:00:00Z")
                .containsEntry("reactions", List.of(Map.of("untrusted_key", "+1", "count", 2, "mine", true)));
    }
}
