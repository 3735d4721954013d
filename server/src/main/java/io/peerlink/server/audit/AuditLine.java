package io.peerlink.server.audit;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A line of the audit log.
 *
 * @param time when it was written, in ISO 8601
 * @param operator the authenticated operator; "loopback" if no key was required, or "router" for the router's own events
 * @param call the method name
 * @param what the request as text
 * @param result "asked" before the call is executed; afterwards "done" or the error code
 * @param previous the SHA-256 of the previous line without its terminator; empty in the first line
 */
record AuditLine(String time, String operator, String call, String what, String result, String previous) {
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    /** Returns the line as it is stored, without the line terminator. */
    String text() {
        return GSON.toJson(this);
    }

    /** Parses a line. Returns empty if the text is not a valid entry. */
    static Optional<AuditLine> parse(String text) {
        try {
            return Optional.ofNullable(GSON.fromJson(text, AuditLine.class)).filter(line -> line.previous() != null);
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }

    /** Returns the value of {@link #previous} for the line that follows {@code before}. */
    static String previousOf(String before) {
        if (before.isEmpty()) {
            return "";
        }
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(before.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }
}
