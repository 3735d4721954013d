package io.peerlink.cli.output;

import com.google.gson.JsonObject;
import io.peerlink.client.Encryption;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.text.BodyCharset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * A message's content, prepared for printing.
 *
 * @param contentType the type that the sender declared
 * @param text the text to display; for binary data, its type and size; empty if the message cannot be decrypted
 * @param base64 the bytes, unless they equal the text in UTF-8
 * @param withheld true if the message was edited after this peer left its group
 */
public record Body(
        String contentType,
        String text,
        Optional<String> base64,
        Map<String, String> headers,
        Optional<MessageId> inReplyTo,
        boolean retracted,
        boolean withheld,
        Optional<Instant> editedAt,
        MessageLabels labels) {

    Body(String contentType, String text, Optional<String> base64) {
        this(contentType, text, base64, Map.of(), Optional.empty(), false, false, Optional.empty(), MessageLabels.NONE);
    }

    /** The text, unless it only describes binary data. */
    Optional<String> exactText() {
        if (retracted || withheld) {
            return Optional.of("");
        }
        return base64.isEmpty()
                ? Optional.of(text)
                : BodyCharset.decodeStrictly(contentType, Base64.getDecoder().decode(base64.get()));
    }

    /** The headers as a JSON object; empty if there are none. */
    Optional<JsonObject> headersAsJson() {
        JsonObject object = new JsonObject();
        headers.forEach(object::addProperty);
        return headers.isEmpty() ? Optional.empty() : Optional.of(object);
    }

    private Body with(
            Map<String, String> messageHeaders,
            Optional<MessageId> original,
            Optional<Instant> edited,
            MessageLabels messageLabels) {
        return new Body(contentType, text, base64, messageHeaders, original, false, false, edited, messageLabels);
    }

    static Body of(IncomingMessage message) {
        return of(message.contentType(), message.encryption(), message.body(), message.text())
                .with(message.headers(), message.inReplyTo(), message.editedAt(), MessageLabels.of(message));
    }

    static Body of(HistoryMessage message) {
        if (message.isRetracted()) {
            return new Body(
                    OutgoingMessage.TEXT,
                    "[retracted]",
                    Optional.empty(),
                    Map.of(),
                    Optional.empty(),
                    true,
                    false,
                    Optional.empty(),
                    MessageLabels.of(message));
        }
        if (message.isWithheld()) {
            return new Body(
                    message.contentType(),
                    "[withheld]",
                    Optional.empty(),
                    message.headers(),
                    message.inReplyTo(),
                    false,
                    true,
                    message.editedAt(),
                    MessageLabels.of(message));
        }
        return of(message.contentType(), message.encryption(), message.body(), message.text())
                .with(message.headers(), message.inReplyTo(), message.editedAt(), MessageLabels.of(message));
    }

    static Body of(String contentType, Encryption encryption, byte[] bytes, String text) {
        if (!encryption.isReadable() || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            return new Body(contentType, text, Optional.empty());
        }
        return new Body(
                contentType,
                BodyCharset.decodeStrictly(contentType, bytes)
                        .orElse("[" + contentType + ", " + bytes.length + " bytes]"),
                Optional.of(Base64.getEncoder().encodeToString(bytes)));
    }
}
