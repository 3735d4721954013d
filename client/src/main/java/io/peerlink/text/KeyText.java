package io.peerlink.text;

import com.google.protobuf.ByteString;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for the key of a reaction. Explicit ranges give every JVM the same result. */
public final class KeyText {
    private static final int BYTES_MAX = 64;

    /** A URL path cannot carry one or two dots as a segment. U+FFFD shows that a decoder has already lost the original text. */
    private static final Pattern KEY = Pattern.compile("(?!\\.{1,2}$)[^\\p{Z}\\p{Cc}\\x{fffd}]+");

    /** Unicode's default ignorable code points and the blank Braille pattern. */
    private static final String INVISIBLE =
            "\\u00ad\\u034f\\u061c\\u115f\\u1160\\u17b4\\u17b5\\u180b-\\u180f\\u200b-\\u200f\\u202a-\\u202e\\u2060-\\u206f"
                    + "\\u2800\\u3164\\ufe00-\\ufe0f\\ufeff\\uffa0\\ufff0-\\ufffb\\x{1bca0}-\\x{1bca3}\\x{1d173}-\\x{1d17a}\\x{e0000}-\\x{e0fff}";

    /** In the Indic scripts, a joiner after a virama selects the form of the consonant, also at the end of a word. */
    private static final String VIRAMA = "[\\u094d\\u09cd\\u0a4d\\u0acd\\u0b4d\\u0bcd\\u0c4d\\u0ccd\\u0d4d\\u0dca]";

    /** The invisible characters that affect their neighbours: joiners outside ASCII text, variation selectors, and the tags of a flag. */
    private static final String MEANINGFUL = "(?<=[^\\p{ASCII}\\u200c\\u200d])[\\u200c\\u200d](?=\\P{ASCII})"
            + "|(?<=" + VIRAMA + ")[\\u200c\\u200d]"
            + "|(?<=[^" + INVISIBLE + "])[\\u180b-\\u180f\\ufe00-\\ufe0f\\x{e0100}-\\x{e01ef}]"
            + "|\\x{1f3f4}[\\x{e0030}-\\x{e007a}]+\\x{e007f}";

    private static final Pattern MEANINGFUL_OR_STRAY = Pattern.compile("(" + MEANINGFUL + ")|[" + INVISIBLE + "]");

    private KeyText() {}

    public static boolean isValid(String key) {
        return ByteString.copyFromUtf8(key).size() <= BYTES_MAX
                && KEY.matcher(key).matches();
    }

    /** Normalizes a valid key, and removes its stray invisible characters. Omits a step that would make the key invalid, such as empty. */
    public static String normalize(String key) {
        String stripped = withoutStrays(key);
        return Stream.of(StableNfc.normalize(stripped), stripped)
                .filter(KeyText::isValid)
                .findFirst()
                .orElse(key);
    }

    /** Repeats, because a joiner becomes stray when its neighbour is removed. */
    private static String withoutStrays(String key) {
        String stripped = MEANINGFUL_OR_STRAY.matcher(key).replaceAll("$1");
        return stripped.equals(key) ? key : withoutStrays(stripped);
    }
}
