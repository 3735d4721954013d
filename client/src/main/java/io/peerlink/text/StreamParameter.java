package io.peerlink.text;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and removes the parameter {@code stream} of a content type, which holds the state of a streamed message. */
public final class StreamParameter {
    private static final String QUOTED = "\"((?:[^\"\\\\]|\\\\.)*+)\"";
    /** The first branch skips another parameter's quoted value. */
    private static final Pattern PARAMETER =
            Pattern.compile(QUOTED + "|;\\s*stream=(?:" + QUOTED + "|([^;\\s]*))", Pattern.CASE_INSENSITIVE);

    private StreamParameter() {}

    /** Returns the value of the last such parameter, in lower case. */
    public static Optional<String> of(String contentType) {
        return PARAMETER
                .matcher(contentType)
                .results()
                .filter(found -> found.group(1) == null)
                .map(found ->
                        found.group(2) == null ? found.group(3) : found.group(2).replaceAll("\\\\(.)", "$1"))
                .reduce((earlier, later) -> later)
                .map(value -> value.toLowerCase(Locale.ROOT));
    }

    public static String removedFrom(String contentType) {
        return PARAMETER
                .matcher(contentType)
                .replaceAll(found -> found.group(1) == null ? "" : Matcher.quoteReplacement(found.group()));
    }
}
