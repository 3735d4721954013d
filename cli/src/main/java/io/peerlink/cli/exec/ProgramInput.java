package io.peerlink.cli.exec;

import com.google.gson.JsonObject;
import io.peerlink.client.Encryption;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.Job;
import io.peerlink.client.MessageId;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A job or a message as a program receives it.
 *
 * @param metadata environment variables; a variable that does not apply is empty
 */
public record ProgramInput(Supplier<byte[]> body, Map<String, String> metadata) {
    /** Differs from the prefix of the command line's settings, so that the program can run {@code peerlink}. */
    static final String HEADER_PREFIX = "PL_HEADER_";

    public static ProgramInput of(Job job) {
        Map<String, String> metadata =
                metadata(job.id(), job.from(), job.attempt(), job.contentType(), job.headers(), job.inReplyTo());
        metadata.put("PL_GROUP", job.id().conversation());
        metadata.put("PL_ENCRYPTION", Encryption.NONE.name());
        metadata.put("PL_ORDER_KEY", job.orderKey().orElse(""));
        return new ProgramInput(job::body, metadata);
    }

    public static ProgramInput of(IncomingMessage message) {
        Map<String, String> metadata = metadata(
                message.id(),
                message.from(),
                message.attempt(),
                message.contentType(),
                message.headers(),
                message.inReplyTo());
        metadata.put("PL_GROUP", message.group().orElse(""));
        metadata.put("PL_ENCRYPTION", message.encryption().name());
        metadata.put("PL_ORDER_KEY", "");
        return new ProgramInput(message::body, metadata);
    }

    private static Map<String, String> metadata(
            MessageId id,
            String sender,
            int attempt,
            String contentType,
            Map<String, String> headers,
            Optional<MessageId> inReplyTo) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("PL_ID", id.toString());
        variables.put("PL_SENDER", sender);
        variables.put("PL_ATTEMPT", Integer.toString(attempt));
        variables.put("PL_CONTENT_TYPE", contentType);
        variables.put("PL_IN_REPLY_TO", inReplyTo.map(MessageId::toString).orElse(""));
        JsonObject json = new JsonObject();
        headers.forEach((name, value) -> {
            json.addProperty(name, value);
            variables.putIfAbsent(HEADER_PREFIX + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_"), value);
        });
        variables.put("PL_HEADERS", json.toString());
        // An environment cannot hold NUL, and routers cannot validate the metadata of a sealed message.
        variables.replaceAll((name, value) -> value.replace('\0', '\uFFFD'));
        return variables;
    }
}
