package io.peerlink.statemachine.state;

import io.peerlink.statemachine.Formats;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key that a command names, and the stored spellings that are equivalent to it. From log format 16, spellings are equivalent if they
 * differ only in emoji variation selectors or in Unicode normalization. Immutable.
 */
public final class ReactionKey {
    private static final Pattern VARIATION_SELECTORS = Pattern.compile("[\\ufe0e\\ufe0f]");

    /**
     * Latin, Greek, Cyrillic, kana and Hangul. Java 17 knows all of these code points, and Unicode never changes the normalization of
     * assigned ones, so every JVM gives the same result. The routers normalize the other scripts before they log a key.
     */
    private static final Pattern STABLE = Pattern.compile(
            "[\\u0020-\\u0377\\u0384-\\u038a\\u038c\\u038e-\\u03a1\\u03a3-\\u052f\\u1100-\\u11ff\\u1e00-\\u1eff"
                    + "\\u3041-\\u3096\\u3099-\\u30ff\\uac00-\\ud7a3]+");

    private final String typed;
    private final String spelling;
    private final boolean folds;

    private ReactionKey(String typed, String spelling, boolean folds) {
        this.typed = typed;
        this.spelling = spelling;
        this.folds = folds;
    }

    /** @param normalized the key as the router normalized it; empty if that changed nothing */
    public static ReactionKey of(EntryState.Entry entry, String typed, String normalized) {
        boolean folds = entry.reached(Formats.VERSION_0_5);
        return new ReactionKey(typed, folds && !normalized.isEmpty() ? normalized : typed, folds);
    }

    /** Returns the text to store if the message has no equivalent key. It keeps its variation selectors, which affect how it is drawn. */
    String spelling() {
        return spelling;
    }

    public boolean matches(String stored) {
        if (stored.equals(typed) || !folds) {
            return stored.equals(typed);
        }
        String folded = fold(stored);
        return folded.equals(fold(spelling)) || folded.equals(fold(typed));
    }

    /** Returns the same text for all equivalent spellings. It is part of the log format. */
    static String fold(String key) {
        return STABLE.matcher(VARIATION_SELECTORS.matcher(key).replaceAll(""))
                .replaceAll(run -> Matcher.quoteReplacement(Normalizer.normalize(run.group(), Normalizer.Form.NFC)));
    }
}
