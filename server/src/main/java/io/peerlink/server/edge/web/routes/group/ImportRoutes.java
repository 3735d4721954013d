package io.peerlink.server.edge.web.routes.group;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ImportMessagesRequest;
import io.peerlink.protocol.v1.ImportedMessage;
import io.peerlink.protocol.v1.ImportedReaction;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.ImportMapper;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.JsonFields;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.text.BodyCharset;
import io.peerlink.text.Times;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The route with which a back end imports the history of a managed group. */
public final class ImportRoutes {
    private static final List<String> MESSAGE_FIELDS = List.of(
            "sender",
            "sent_at",
            "text",
            "body_base64",
            "content_type",
            "headers",
            "in_reply_to",
            "retracted",
            "thread",
            "mentions",
            "edited_at",
            "reactions");

    private ImportRoutes() {}

    public static List<Route> all() {
        return List.of(Route.of("POST /v1/issuers/{issuer}/groups/{group}/import", ImportRoutes::importMessages)
                .withFields("after", "messages")
                .withJsonBytesMax(ImportMapper.BYTES_MAX));
    }

    /** The router does not repeat an import with an unknown outcome, because the repeat could report a mismatch for a success. */
    private static CompletableFuture<Reply> importMessages(Exchange exchange) {
        ImportMessagesRequest request = ImportMessagesRequest.newBuilder()
                .setIssuer(exchange.path("issuer"))
                .setGroup(exchange.path("group"))
                .setAfter(exchange.fields().position("after"))
                .addAllMessages(exchange.fields().objects("messages", MESSAGE_FIELDS, ImportRoutes::message))
                .build();
        return exchange.call(Operations.IMPORT_MESSAGES, request)
                .thenApply(done -> Reply.ok(Json.object("last", done.getLast())));
    }

    private static ImportedMessage message(JsonFields fields) {
        String contentType = fields.optionalText("content_type").orElse("");
        ImportedMessage.Builder message = ImportedMessage.newBuilder()
                .setSender(fields.text("sender"))
                .setSentAtMs(timeMs("sent_at", fields.text("sent_at")))
                .setEditedAtMs(fields.optionalText("edited_at")
                        .map(time -> timeMs("edited_at", time))
                        .orElse(0L))
                .setThread(fields.number("thread").orElse(0L))
                .addAllMentions(fields.texts("mentions").orElse(List.of()))
                .addAllReactions(
                        fields.has("reactions") && !fields.isNull("reactions")
                                ? fields.objects("reactions", List.of("key", "users"), ImportRoutes::reaction)
                                : List.of())
                .setInReplyTo(fields.optionalText("in_reply_to").orElse(""))
                .setRetracted(fields.flag("retracted"));
        fields.textsByName("headers")
                .forEach((name, value) ->
                        message.addHeadersBuilder().setName(name).setValue(value));
        Optional<String> text = fields.optionalText("text");
        boolean hasBytes = fields.optionalText("body_base64").isPresent();
        if (text.isPresent() ? hasBytes : !hasBytes && !message.getRetracted()) {
            throw Problem.badRequest("a message needs either text or body_base64", "give exactly one of them");
        }
        if (hasBytes) {
            ByteString body = fields.base64("body_base64");
            message.setBody(body)
                    .setContentType(
                            contentType.isEmpty() && !body.isValidUtf8() ? "application/octet-stream" : contentType);
        } else {
            message.setBody(ByteString.copyFromUtf8(text.orElse("")))
                    .setContentType(BodyCharset.labelledUtf8(contentType));
        }
        return message.build();
    }

    private static ImportedReaction reaction(JsonFields fields) {
        return ImportedReaction.newBuilder()
                .setKey(fields.text("key"))
                .addAllUsers(fields.texts("users")
                        .orElseThrow(() -> Problem.badRequest("a reaction needs users", "list who reacted")))
                .build();
    }

    private static long timeMs(String field, String text) {
        try {
            return Times.parse(text, Optional.empty()).toEpochMilli();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw Problem.badRequest(
                    field + " " + Problem.quote(text) + " "
                            + (e instanceof ArithmeticException ? "is out of range" : e.getMessage()),
                    "use RFC 3339, for example 2024-03-01T09:00:00+01:00");
        }
    }
}
