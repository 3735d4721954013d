package io.peerlink.server.edge.protocol;

import io.peerlink.protocol.v1.ErrorCode;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/** Detects a subject that was damaged on its way from a file or a form. A request with it would succeed for a user that does not exist. */
public final class Subjects {
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    private Subjects() {}

    /**
     * Throws {@code BAD_NAME} if the subject has a control character, a byte order mark or surrounding spaces.
     *
     * @param exists whether a user has exactly this subject, in which case it is accepted
     */
    public static void requireIntact(String subject, BooleanSupplier exists) {
        OptionalInt stray = strayCharacter(subject);
        if (stray.isPresent() && !exists.getAsBoolean()) {
            throw new RouterException(
                    ErrorCode.BAD_NAME,
                    "the subject contains the stray character U+%04X, and no user has this subject"
                            .formatted(stray.getAsInt()),
                    "remove control characters, byte order marks and surrounding spaces, such as the line endings of a Windows file");
        }
    }

    private static OptionalInt strayCharacter(String subject) {
        for (int i = 0; i < subject.length(); i++) {
            char character = subject.charAt(i);
            boolean atEdge = i == 0 || i == subject.length() - 1;
            if (Character.isISOControl(character)
                    || character == BYTE_ORDER_MARK
                    || (atEdge && Character.isSpaceChar(character))) {
                return OptionalInt.of(character);
            }
        }
        return OptionalInt.empty();
    }
}
