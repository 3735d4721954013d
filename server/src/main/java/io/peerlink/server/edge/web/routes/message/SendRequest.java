package io.peerlink.server.edge.web.routes.message;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Header;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Send;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.text.BodyCharset;
import io.vertx.core.MultiMap;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Translates an HTTP request into a send. Bad input throws {@link Problem}; the core validates the rest. */
public final class SendRequest {
    private static final String HEADER_PREFIX = "peerlink-header-";
    /** The default content type of curl and Python's urllib. */
    private static final String FORM = "application/x-www-form-urlencoded";

    private static final Pattern TRACEPARENT = Pattern.compile(
            "(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]{1,128})?");
    private static final Pattern TRACESTATE = Pattern.compile("[ -~]{1,512}");

    private SendRequest() {}

    /** @param awaited whether the caller waits for a delivery or a reply */
    static SubmitRequest of(Exchange exchange, boolean awaited) {
        Parameters query = exchange.query();
        Send.Builder send = Send.newBuilder()
                .setTo(exchange.path("name"))
                .addBodies(exchange.body())
                .setContentType(contentType(exchange))
                .setTtlMs(query.duration("ttl").map(SendRequest::ttlMs).orElse(0L))
                .setInReplyTo(query.text("in_reply_to").orElse(""))
                .setNoReceipts(
                        query.oneOf("receipts", "all", "none").orElse("all").equals("none"))
                .setOrderKey(query.text("order_key").orElse(""))
                .setThread(query.number("thread").orElse(0L))
                .addAllMentions(query.list("mentions"))
                .setNeedsRecipients(awaited)
                .addAllHeaders(headers(exchange.request().headers()));
        if (query.text("order_key").filter(String::isEmpty).isPresent()) {
            throw Problem.badRequest("order_key is empty", "give it a value, or omit it");
        }
        Optional<Duration> delay = query.duration("delay");
        Optional<Long> at = query.time("at");
        if (delay.isPresent() && at.isPresent()) {
            throw new Problem(400, ErrorCode.BAD_SCHEDULE, "a send cannot have both delay and at", "omit one of them");
        }
        delay.ifPresent(duration -> send.getScheduleBuilder().setDelayMs(duration.toMillis()));
        at.ifPresent(timeMs -> send.getScheduleBuilder().setAtMs(timeMs));
        return SubmitRequest.newBuilder()
                .setRequest(Request.newBuilder().setSend(send))
                .setIdempotencyKey(idempotencyKey(exchange).orElse(""))
                .addAllTraceHeaders(trace(exchange.request().headers()))
                .build();
    }

    public static Optional<String> idempotencyKey(Exchange exchange) {
        Optional<String> key = exchange.header("Idempotency-Key");
        if (key.filter(String::isEmpty).isPresent()) {
            throw Problem.badRequest("the header Idempotency-Key is empty", "give it a value, or omit it");
        }
        return key;
    }

    /**
     * Converts a duration to at least 1 ms. In the protocol 0 selects the default, so an explicit zero must reach the core's validation as
     * another value.
     */
    public static long ttlMs(Duration ttl) {
        return Math.max(1, ttl.toMillis());
    }

    /** Returns the content type that the caller chose, if any. */
    public static Optional<String> declaredType(Exchange exchange) {
        Optional<String> declared =
                exchange.header("Content-Type").filter(type -> !type.isEmpty() && !type.equalsIgnoreCase(FORM));
        declared.ifPresent(type -> requireValidText(type, exchange.body()));
        return declared;
    }

    private static String contentType(Exchange exchange) {
        Optional<String> declared = declaredType(exchange);
        if (declared.isEmpty() && !exchange.body().isValidUtf8()) {
            throw new Problem(
                    400,
                    ErrorCode.BAD_CONTENT_TYPE,
                    "the body has no content type and is not UTF-8 text",
                    "set Content-Type, for example to text/plain; charset=windows-1252, or to application/octet-stream");
        }
        return declared.orElse("");
    }

    /**
     * Validates a text body against its declared charset. Other types are not checked, because some frameworks add a charset to every type.
     */
    private static void requireValidText(String contentType, ByteString body) {
        Optional<String> charset = BodyCharset.declared(contentType);
        if (contentType.regionMatches(true, 0, "text/", 0, "text/".length())
                && charset.isPresent()
                && BodyCharset.isSupported(contentType)
                && BodyCharset.decodeStrictly(contentType, body.toByteArray()).isEmpty()) {
            throw new Problem(
                    400,
                    ErrorCode.BAD_CONTENT_TYPE,
                    "the body is not valid text in the charset " + Problem.quote(charset.get()),
                    "declare its real charset, such as windows-1252, or convert it to UTF-8");
        }
    }

    /** Returns the W3C trace context. Proxies and agents add it without the sender's knowledge, so an invalid one is ignored. */
    private static List<Header> trace(MultiMap all) {
        List<String> parents = all.getAll("traceparent");
        if (parents.size() != 1 || !TRACEPARENT.matcher(parents.get(0)).matches()) {
            return List.of();
        }
        Header parent = Header.newBuilder()
                .setName("traceparent")
                .setValue(parents.get(0))
                .build();
        String state = String.join(",", all.getAll("tracestate"));
        return TRACESTATE.matcher(state).matches()
                ? List.of(
                        parent,
                        Header.newBuilder()
                                .setName("tracestate")
                                .setValue(state)
                                .build())
                : List.of(parent);
    }

    /** Returns the message headers sorted by name, so that a retry matches its idempotency key even if a proxy reorders them. */
    private static List<Header> headers(MultiMap all) {
        return all.entries().stream()
                .filter(header -> header.getKey().regionMatches(true, 0, HEADER_PREFIX, 0, HEADER_PREFIX.length()))
                .map(header -> Header.newBuilder()
                        .setName(header.getKey()
                                .substring(HEADER_PREFIX.length())
                                .toLowerCase(Locale.ROOT))
                        .setValue(decode(header.getValue()))
                        .build())
                .sorted(Comparator.comparing(Header::getName))
                .toList();
    }

    /**
     * Decodes a header value as UTF-8 if it is valid, and as Latin-1 otherwise. curl sends UTF-8, whereas Python and browsers send Latin-1.
     */
    private static String decode(String latin1) {
        ByteString bytes = ByteString.copyFrom(latin1, StandardCharsets.ISO_8859_1);
        return bytes.isValidUtf8() ? bytes.toStringUtf8() : latin1;
    }
}
