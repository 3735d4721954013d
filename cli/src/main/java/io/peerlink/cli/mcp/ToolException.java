package io.peerlink.cli.mcp;

import io.peerlink.client.PeerLinkException;

/** A failed tool call, with a code and a hint that tells the agent what to do next. */
final class ToolException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final String UNKNOWN_OUTCOME_HINT = "Check history or status before you repeat the call.";

    private final transient Fields fields;

    ToolException(String code, String message, String hint) {
        super(message);
        fields = new Fields().put("code", code).put("message", message).put("hint", hint);
    }

    static ToolException of(Throwable thrown) {
        if (thrown instanceof ToolException known) {
            return known;
        }
        if (thrown instanceof PeerLinkException error) {
            ToolException failure =
                    new ToolException(error.code().name(), String.valueOf(error.getMessage()), hint(error));
            error.retryAfter()
                    .ifPresent(wait -> failure.fields.put(
                            "retry_after_seconds", wait.plusMillis(999).toSeconds()));
            return failure;
        }
        if (thrown instanceof IllegalArgumentException) {
            return badArgument(String.valueOf(thrown.getMessage()));
        }
        return new ToolException("INTERNAL", thrown.toString(), "Report this error to your user.");
    }

    static ToolException badArgument(String message) {
        return new ToolException("BAD_ARGUMENT", message, "Correct the arguments; see the tool's input schema.");
    }

    static ToolException noResponse() {
        return new ToolException("OUTCOME_UNKNOWN", "the routers did not respond in time", UNKNOWN_OUTCOME_HINT);
    }

    /** Prefers hints that name tools, because an agent may have no command line. */
    private static String hint(PeerLinkException error) {
        return switch (error.code()) {
            case UNKNOWN_NAME -> "Check the name. The tools peers and groups list names.";
            case NOT_A_MEMBER -> "Call join_group first.";
            case OUTCOME_UNKNOWN -> UNKNOWN_OUTCOME_HINT;
            case UNAVAILABLE -> "No router is reachable. Try again in a few seconds.";
            default -> {
                if (!error.hint().isEmpty()) {
                    yield error.hint();
                }
                yield error.retryable() ? "Try again in a few seconds." : "The same call will fail again.";
            }
        };
    }

    /** Returns the error's fields, to which the caller can add details. */
    Fields fields() {
        return fields;
    }
}
