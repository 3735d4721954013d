package io.peerlink.statemachine;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads and replaces the parameter {@code stream} of a content type. The results are part of log format 18. */
public final class StreamTypes {
    public static final String DONE = "done";
    public static final String ABORTED = "aborted";

    private static final String QUOTED = "\"(?:[^\"\\\\]|\\\\.)*+\"";
    /** The first branch skips another parameter's quoted value. */
    private static final Pattern PARAMETER =
            Pattern.compile(QUOTED + "|;\\s*stream=(" + QUOTED + "|[^;\\s]*)", Pattern.CASE_INSENSITIVE);

    private StreamTypes() {}

    public static boolean isOpen(String contentType) {
        return parameter(contentType)
                .filter(found -> unquoted(found.group(1)).equalsIgnoreCase("open"))
                .isPresent();
    }

    /** Returns the type with another value of the parameter, or empty if it has no such parameter. */
    public static Optional<String> withState(String contentType, String state) {
        return parameter(contentType)
                .map(found -> contentType.substring(0, found.start(1)) + state + contentType.substring(found.end(1)));
    }

    /** The last parameter with the name counts, as in the SDKs. */
    private static Optional<MatchResult> parameter(String contentType) {
        return contentType.indexOf(';') < 0
                ? Optional.empty()
                : PARAMETER
                        .matcher(contentType)
                        .results()
                        .filter(found -> found.group(1) != null)
                        .reduce((earlier, later) -> later);
    }

    private static String unquoted(String value) {
        return value.matches(QUOTED) ? value.substring(1, value.length() - 1).replaceAll("\\\\(.)", "$1") : value;
    }
}
