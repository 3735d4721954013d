package io.peerlink.cli.output;

/**
 * Makes untrusted text safe to print. A message must not move the cursor, change colours, forge a second line or reverse the text
 * direction. C0 control characters become Unicode control pictures, and other invisible controls become U+FFFD.
 */
public final class TerminalText {
    private static final char PICTURES = '\u2400';
    private static final char PICTURE_DELETE = '\u2421';
    private static final char REPLACEMENT = '\uFFFD';
    /** Harmless, and composed emoji need it. */
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private TerminalText() {}

    /** Returns the text as one line without control characters. */
    public static String neutralise(String text) {
        StringBuilder safe = new StringBuilder(text.length());
        text.codePoints().forEach(codePoint -> append(safe, codePoint));
        return safe.toString();
    }

    /** Escapes the characters in a JSON line that a terminal would interpret. The parsed values do not change. */
    public static String escapeJson(String json) {
        StringBuilder safe = new StringBuilder(json.length());
        json.codePoints().forEach(codePoint -> {
            if (isInvisibleControl(codePoint)) {
                for (char unit : Character.toChars(codePoint)) {
                    safe.append(String.format("\\u%04x", (int) unit));
                }
            } else {
                safe.appendCodePoint(codePoint);
            }
        });
        return safe.toString();
    }

    private static void append(StringBuilder safe, int codePoint) {
        if (codePoint < ' ') {
            safe.append((char) (PICTURES + codePoint));
        } else if (codePoint == 0x7f) {
            safe.append(PICTURE_DELETE);
        } else if (isInvisibleControl(codePoint)) {
            safe.append(REPLACEMENT);
        } else {
            safe.appendCodePoint(codePoint);
        }
    }

    /** C1 controls, line and paragraph separators, direction overrides, unpaired surrogates, and the like. */
    private static boolean isInvisibleControl(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> codePoint != ZERO_WIDTH_JOINER;
            default -> false;
        };
    }
}
