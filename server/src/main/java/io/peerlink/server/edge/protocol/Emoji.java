package io.peerlink.server.edge.protocol;

import java.util.regex.Pattern;

/**
 * Recognizes one emoji by the grammar of Unicode Technical Standard #51. The ranges include the code points that Unicode reserves for future
 * emoji, so new ones need no upgrade, and every JVM gives the same result.
 */
final class Emoji {
    /** The property Extended_Pictographic, without the characters of {@link #LETTER_LIKE}. */
    private static final String PICTOGRAPH =
            "[\\u203c\\u2049\\u2194-\\u2199\\u21a9\\u21aa\\u231a\\u231b\\u2328\\u2388\\u23cf\\u23e9-\\u23f3"
                    + "\\u23f8-\\u23fa\\u25aa\\u25ab\\u25b6\\u25c0\\u25fb-\\u25fe\\u2600-\\u2605\\u2607-\\u2612\\u2614-\\u2685\\u2690-\\u2705"
                    + "\\u2708-\\u2712\\u2714\\u2716\\u271d\\u2721\\u2728\\u2733\\u2734\\u2744\\u2747\\u274c\\u274e\\u2753-\\u2755\\u2757"
                    + "\\u2763-\\u2767\\u2795-\\u2797\\u27a1\\u27b0\\u27bf\\u2934\\u2935\\u2b05-\\u2b07\\u2b1b\\u2b1c\\u2b50\\u2b55\\u3030\\u303d"
                    + "\\x{1f300}-\\x{1f3fa}\\x{1f400}-\\x{1f53d}\\x{1f546}-\\x{1f64f}\\x{1f680}-\\x{1f6ff}\\x{1f7d5}-\\x{1f7ff}"
                    + "\\x{1f90c}-\\x{1f93a}\\x{1f93c}-\\x{1f945}\\x{1f947}-\\x{1faff}\\x{1fc00}-\\x{1fffd}]";

    /** Emoji that show letters, digits or words. No emoji joins them, and a chain of them would spell text. */
    private static final String LETTER_LIKE =
            "[\\u00a9\\u00ae\\u2122\\u2139\\u24c2\\u3297\\u3299\\x{1f004}\\x{1f0cf}\\x{1f170}\\x{1f171}\\x{1f17e}"
                    + "\\x{1f17f}\\x{1f18e}\\x{1f191}-\\x{1f19a}\\x{1f201}\\x{1f202}\\x{1f21a}\\x{1f22f}\\x{1f232}-\\x{1f23a}\\x{1f250}\\x{1f251}]";

    private static final String SKIN_TONE = "[\\x{1f3fb}-\\x{1f3ff}]";
    private static final String ELEMENT = PICTOGRAPH + "(?:\\ufe0f|" + SKIN_TONE + ")?";

    /** Tags can spell any ASCII text, so only the flags of England, Scotland and Wales pass. */
    private static final String TAGGED_FLAG = "\\x{1f3f4}\\x{e0067}\\x{e0062}"
            + "(?:\\x{e0065}\\x{e006e}\\x{e0067}|\\x{e0073}\\x{e0063}\\x{e0074}|\\x{e0077}\\x{e006c}\\x{e0073})\\x{e007f}";

    private static final Pattern ONE = Pattern.compile(String.join(
            "|",
            ELEMENT + "(?:\\u200d" + ELEMENT + "){0,3}",
            LETTER_LIKE + "\\ufe0f?",
            "[0-9#*]\\ufe0f?\\u20e3",
            "[\\x{1f1e6}-\\x{1f1ff}]{2}",
            SKIN_TONE,
            TAGGED_FLAG));

    private Emoji() {}

    static boolean isOne(String text) {
        return ONE.matcher(text).matches();
    }
}
