package io.peerlink.integration.compatibility.answers;

import java.util.Map;

/**
 * One generated request. Its texts can hold placeholders such as {@code @group@}, which a {@link Scene} resolves.
 *
 * @param operation the method and the path, as in {@code openapi.json}
 * @param variation the one input that differs from a plain request, as {@code name=value}; empty for the plain request
 * @param operator whether an operator calls, or else a peer
 * @param target the encoded path and query
 * @param body a character for each byte
 */
record Probe(
        String operation, String variation, boolean operator, String target, Map<String, String> headers, String body) {
    String method() {
        return operation.substring(0, operation.indexOf(' '));
    }

    /** The text that failures print, and that the list of refusals matches. */
    String describe() {
        return (operation + " " + variation).strip();
    }
}
