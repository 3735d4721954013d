package io.peerlink.server.edge.protocol;

import java.text.Normalizer;
import java.util.regex.Pattern;

/** The rules for text that users type as an identity: the key of a reaction, and an order key. */
final class KeyText {
    /** Unicode's default ignorable code points and the blank Braille pattern. Explicit ranges give every JVM the same result. */
    private static final String INVISIBLE =
            "\\u00ad\\u034f\\u061c\\u115f\\u1160\\u17b4\\u17b5\\u180b-\\u180f\\u200b-\\u200f\\u202a-\\u202e\\u2060-\\u206f"
                    + "\\u2800\\u3164\\ufe00-\\ufe0f\\ufeff\\uffa0\\ufff0-\\ufffb\\x{1bca0}-\\x{1bca3}\\x{1d173}-\\x{1d17a}\\x{e0000}-\\x{e0fff}";

    /** The invisible characters that affect their neighbours: joiners outside ASCII text, variation selectors, and the tags of a flag. */
    private static final Pattern MEANINGFUL =
            Pattern.compile("(?<=[^\\p{ASCII}\\u200c\\u200d])[\\u200c\\u200d](?=\\P{ASCII})"
                    + "|(?<=[^" + INVISIBLE + "])[\\u180b-\\u180f\\ufe00-\\ufe0f\\x{e0100}-\\x{e01ef}]"
                    + "|\\x{1f3f4}[\\x{e0030}-\\x{e007a}]+\\x{e007f}");

    /** U+FFFD shows that a decoder has already lost the original text. */
    private static final Pattern REFUSED = Pattern.compile("[\\p{Cc}\\ufffd-\\uffff" + INVISIBLE + "]");

    private static final Pattern DRAWN = Pattern.compile("[^\\p{Z}\\p{M}" + INVISIBLE + "]");

    private KeyText() {}

    /** Returns true if the text has a visible character, and no control character or hidden character. */
    static boolean isVisible(String text) {
        return isPrintableAscii(text)
                ? !text.isBlank()
                : DRAWN.matcher(text).find()
                        && !REFUSED.matcher(MEANINGFUL.matcher(text).replaceAll(""))
                                .find();
    }

    static String normalize(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }

    private static boolean isPrintableAscii(String text) {
        return text.chars().allMatch(c -> c >= ' ' && c <= '~');
    }
}
