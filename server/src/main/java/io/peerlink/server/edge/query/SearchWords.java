package io.peerlink.server.edge.query;

import io.peerlink.server.edge.protocol.IgnorableCharacters;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Optional;

/**
 * Reduces a text to its words, in the form in which a search compares them. The result has one space before, between and after the words, so a
 * word, a phrase and a prefix are all substrings of it.
 *
 * <p>A word consists of letters and digits, and each Chinese or Japanese character is a word. Case, accents and character width are folded.
 * {@link IgnorableCharacters} are skipped. There is no stemming and no stop list.
 */
final class SearchWords {
    /** The result for a text without a word. */
    static final String NONE = " ";

    private static final char SPACE = ' ';
    private static final int FIRST_CJK = 0x2E80;
    /** It lengthens a Japanese vowel, but belongs to no script. */
    private static final int PROLONGED_SOUND_MARK = 0x30FC;

    private SearchWords() {}

    /** Like {@link #of}, but several times faster. Returns empty if a byte is not ASCII. */
    static Optional<String> ofAscii(byte[] text) {
        byte[] words = new byte[text.length + 2];
        int length = 0;
        words[length++] = SPACE;
        for (byte each : text) {
            if (each < 0) {
                return Optional.empty();
            }
            int lower = each | 0x20;
            if ((lower >= 'a' && lower <= 'z') || (each >= '0' && each <= '9')) {
                words[length++] = (byte) lower;
            } else if (words[length - 1] != SPACE) {
                words[length++] = SPACE;
            }
        }
        if (words[length - 1] != SPACE) {
            words[length++] = SPACE;
        }
        return Optional.of(new String(words, 0, length, StandardCharsets.ISO_8859_1));
    }

    static String of(String text) {
        StringBuilder words = new StringBuilder(text.length() + 2).append(SPACE);
        boolean afterCharacterWord = false;
        for (int i = 0; i < text.length(); ) {
            int original = text.codePointAt(i);
            i += Character.charCount(original);
            if (original < 0x80) {
                afterCharacterWord = append(words, original, afterCharacterWord);
                continue;
            }
            if (IgnorableCharacters.contains(original)) {
                continue;
            }
            // Normalizing a whole text sorts its combining marks, which takes quadratic time.
            String parts = Normalizer.normalize(Character.toString(original), Normalizer.Form.NFKD);
            for (int j = 0; j < parts.length(); j += Character.charCount(parts.codePointAt(j))) {
                afterCharacterWord = append(words, parts.codePointAt(j), afterCharacterWord);
            }
        }
        endWord(words);
        return words.toString();
    }

    /** Returns true if the last word is now a Chinese or Japanese character. */
    private static boolean append(StringBuilder words, int character, boolean afterCharacterWord) {
        if (isMark(character)) {
            if (!isAccent(character) && isInWord(words)) {
                words.appendCodePoint(character);
            }
            return afterCharacterWord;
        }
        boolean ownWord = isCharacterWord(character);
        boolean inWord = ownWord || Character.isLetterOrDigit(character);
        if (ownWord || afterCharacterWord || !inWord) {
            endWord(words);
        }
        if (inWord) {
            appendFolded(words, character);
        }
        return ownWord;
    }

    private static void appendFolded(StringBuilder words, int character) {
        // The round trip unites the forms of one letter, such as the Greek final sigma.
        int lower = Character.toLowerCase(Character.toUpperCase(character));
        switch (lower) {
            case 'ß' -> words.append("ss");
            case 'ø' -> words.append('o');
            case 'ł' -> words.append('l');
            case 'đ' -> words.append('d');
            default -> words.appendCodePoint(lower);
        }
    }

    private static boolean isInWord(StringBuilder words) {
        return words.charAt(words.length() - 1) != SPACE;
    }

    private static void endWord(StringBuilder words) {
        if (isInWord(words)) {
            words.append(SPACE);
        }
    }

    private static boolean isMark(int character) {
        int type = Character.getType(character);
        return type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK
                || type == Character.ENCLOSING_MARK;
    }

    /** Returns true for a mark that writers often omit. Indic vowel signs and Japanese voicing marks tell words apart, so they stay. */
    private static boolean isAccent(int mark) {
        return switch (Character.UnicodeScript.of(mark)) {
            case INHERITED -> mark != 0x3099 && mark != 0x309A;
            case HEBREW, ARABIC, CYRILLIC -> true;
            default -> false;
        };
    }

    private static boolean isCharacterWord(int character) {
        return character >= FIRST_CJK
                && switch (Character.UnicodeScript.of(character)) {
                    case HAN, HIRAGANA, KATAKANA -> true;
                    default -> character == PROLONGED_SOUND_MARK;
                };
    }
}
