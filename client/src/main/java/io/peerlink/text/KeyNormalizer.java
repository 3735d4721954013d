package io.peerlink.text;

import java.util.regex.Pattern;

/** The equivalence of order keys, on which routers and workers must agree. */
public final class KeyNormalizer {
    private static final Pattern EMOJI_SELECTORS = Pattern.compile("[\\ufe0e\\ufe0f]");

    private KeyNormalizer() {}

    /** Returns the same text for all spellings that differ only in Unicode normalization or in emoji variation selectors. */
    public static String canonical(String key) {
        return key.chars().allMatch(c -> c < 0x80)
                ? key
                : StableNfc.normalize(EMOJI_SELECTORS.matcher(key).replaceAll(""));
    }
}
