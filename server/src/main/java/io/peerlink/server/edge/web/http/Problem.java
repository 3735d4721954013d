package io.peerlink.server.edge.web.http;

import com.google.gson.JsonObject;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.schema.ErrorSchema;
import io.peerlink.server.edge.protocol.ErrorMapper;
import java.util.concurrent.CompletionException;

/**
 * An error with its HTTP status, rendered as an RFC 9457 problem document.
 *
 * <p>The core's errors get their status from their code. The adapter throws this class where HTTP has a more specific
 * status than the code implies.
 */
public final class Problem extends RuntimeException {
    private final int status;
    private final Error error;
    private final JsonObject members = new JsonObject();

    private Problem(int status, Error error) {
        super(error.getMessage(), null, false, false);
        this.status = status;
        this.error = error;
    }

    public Problem(int status, ErrorCode code, String message, String hint) {
        this(status, ErrorMapper.error(code, message, hint));
    }

    public static Problem badRequest(String message, String hint) {
        return new Problem(400, ErrorCode.BAD_REQUEST, message, hint);
    }

    public static Problem of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof Problem problem) {
            return problem;
        }
        return of(ErrorMapper.error(failure));
    }

    public static Problem of(Error error) {
        return new Problem(ErrorSchema.traits(error.getCode()).getHttp(), error);
    }

    /** A problem that only the HTTP API has, so that its code is not in {@code errors.proto}. It is not retryable. */
    public static Problem ofAdapter(int status, String code, String message, String hint) {
        Problem problem = new Problem(
                status, Error.newBuilder().setMessage(message).setHint(hint).build());
        problem.members.addProperty("code", code);
        return problem;
    }

    /** Adds extension members to the document. */
    public Problem with(JsonObject extensions) {
        extensions.asMap().forEach(members::add);
        return this;
    }

    /** Quotes client input for a message. */
    public static String quote(String text) {
        return '"' + ErrorMapper.printable(text) + '"';
    }

    public Error error() {
        return error;
    }

    public int status() {
        return status;
    }

    JsonObject toJson() {
        JsonObject document = new JsonObject();
        document.addProperty("type", "about:blank");
        document.addProperty("title", HttpResponseStatus.valueOf(status).reasonPhrase());
        document.addProperty("status", status);
        document.addProperty("detail", error.getMessage());
        document.addProperty("code", error.getCode().name());
        document.addProperty("hint", error.getHint());
        document.addProperty("retryable", error.getRetryable());
        if (error.getRetryAfterMs() > 0) {
            document.addProperty("retry_after_ms", error.getRetryAfterMs());
        }
        if (error.hasLast()) {
            document.addProperty("last", error.getLast());
        }
        if (error.getErased()) {
            document.addProperty("erased", true);
        }
        members.asMap().forEach(document::add);
        return document;
    }
}
