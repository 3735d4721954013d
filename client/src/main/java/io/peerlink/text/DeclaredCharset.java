package io.peerlink.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The charset that a content type declares. The default is UTF-8. */
public final class DeclaredCharset {
    private static final Pattern PARAMETER = Pattern.compile("(?i);\\s*charset\\s*=\\s*\"?([^\";\\s]*)");

    private DeclaredCharset() {}

    /** Returns empty if the charset is unknown. */
    public static Optional<Charset> of(String contentType) {
        if (contentType.isEmpty() || contentType.equals("text/plain; charset=utf-8")) {
            return Optional.of(StandardCharsets.UTF_8);
        }
        Matcher parameter = PARAMETER.matcher(contentType);
        try {
            return Optional.of(parameter.find() ? Charset.forName(parameter.group(1)) : StandardCharsets.UTF_8);
        } catch (IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }

    /** Returns the text of a body, or empty if the charset is unknown or the bytes are not valid in it. */
    public static Optional<String> decode(byte[] body, String contentType) {
        return of(contentType).flatMap(charset -> {
            try {
                return Optional.of(
                        charset.newDecoder().decode(ByteBuffer.wrap(body)).toString());
            } catch (CharacterCodingException malformed) {
                return Optional.empty();
            }
        });
    }
}
