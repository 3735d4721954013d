package io.peerlink.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.output.MessageLabels;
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
    private static Map<String, Object> view(String contentType) {
        Envelope message = new Envelope(
                new MessageId("team", 1),
                "ann",
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                contentType,
                Map.of(),
                Encryption.NONE,
                2,
                Optional.of("hi"),
                false,
                false,
                Optional.of(Instant.EPOCH),
                List.of(new Reaction("+1", 2, true)),
                new MessageLabels(7, List.of("bob"), 0, 0));
        return new MessageViews(100).view(message).toMap();
    }

    @Test
    void showsOnlyTheLabelsThatApply() {
        assertThat(view("text/plain"))
                .containsEntry("thread", 7L)
                .containsEntry("mentions", List.of("bob"))
                .doesNotContainKeys("replies", "last_reply");
    }

    @Test
    void saysThatAStreamedTextIsUnfinished() {
        assertThat(view("text/plain; stream=\"open\"").get("unfinished"))
                .asString()
                .contains("read_more");
        assertThat(view("text/plain; stream=aborted").get("unfinished"))
                .asString()
                .contains("missing");
        assertThat(view("text/plain; stream=done")).doesNotContainKey("unfinished");
        assertThat(view("text/plain; x=\"; stream=open; \"")).doesNotContainKey("unfinished");
    }

    @Test
    void showsTheEditTimeAndMarksReactionKeysAsUntrusted() {
        assertThat(view(OutgoingMessage.TEXT))
                .containsEntry("edited_at", "1970-01-01T00:00:00Z")
                .containsEntry("reactions", List.of(Map.of("untrusted_key", "+1", "count", 2, "mine", true)));
    }
}
