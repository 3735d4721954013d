package io.peerlink.server.edge.protocol;

import io.peerlink.statemachine.Rejection;
import java.util.Optional;

/** Names of peers, groups and queues: {@code [a-z0-9][a-z0-9._-]{0,63}} after lower-casing ASCII. */
public final class Names {
    private static final int LENGTH_MAX = 64;

    private Names() {}

    /** Returns the canonical form, or empty if the text is not a legal name. */
    public static Optional<String> canonical(String text) {
        if (text.isEmpty() || text.length() > LENGTH_MAX) {
            return Optional.empty();
        }
        StringBuilder name = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = lowerCase(text.charAt(i));
            if (!isAlphanumeric(c) && (i == 0 || !isPunctuation(c))) {
                return Optional.empty();
            }
            name.append(c);
        }
        return Optional.of(name.toString());
    }

    /** Returns the canonical form. Throws {@link RouterException} with {@code BAD_NAME} if the text is not a legal name. */
    public static String require(String text) {
        return canonical(text).orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.BAD_NAME)));
    }

    /** Lower-cases ASCII only. Locale and Unicode rules could merge different names or split equal ones. */
    private static char lowerCase(char c) {
        return c >= 'A' && c <= 'Z' ? (char) (c + ('a' - 'A')) : c;
    }

    private static boolean isAlphanumeric(char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    }

    private static boolean isPunctuation(char c) {
        return c == '.' || c == '_' || c == '-';
    }
}
