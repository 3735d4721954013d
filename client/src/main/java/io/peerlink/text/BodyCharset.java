package io.peerlink.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes a body by the charset of its content type. A content type without one means UTF-8. */
public final class BodyCharset {
    /** The first branch skips another parameter's quoted value. */
    private static final Pattern PARAMETER =
            Pattern.compile("\"[^\"]*\"|;\\s*charset\\s*=\\s*[\"']?([^\"';\\s]*)[\"']?", Pattern.CASE_INSENSITIVE);

    /** The labels that both Java and the JavaScript client's {@code TextDecoder} know. */
    private static final Pattern SUPPORTED = Pattern.compile("utf-?8|utf-16(le|be)?|(us-)?ascii|latin[1-5]"
            + "|iso-?8859-([1-9]|1[35])|(windows-|cp)125[0-8]|windows-(874|31j)|koi8-[ru]|ibm866|tis-620"
            + "|shift_jis|sjis|euc-(jp|kr)|iso-2022-jp|gbk|gb2312|gb18030|big5");

    /** The charset that {@code file --mime} reports for binary data. */
    private static final String BINARY = "binary";

    private BodyCharset() {}

    /** Returns the value of the charset parameter, in lower case. */
    public static Optional<String> declared(String contentType) {
        if (contentType.indexOf(';') < 0) {
            return Optional.empty();
        }
        return PARAMETER
                .matcher(contentType)
                .results()
                .filter(found -> found.group(1) != null)
                .map(found -> found.group(1).toLowerCase(Locale.ROOT))
                .findFirst();
    }

    /** Returns the charset in which to encode text for this content type, or empty if it is not supported. */
    public static Optional<Charset> of(String contentType) {
        return Optional.of(declared(contentType).orElse("utf-8"))
                .filter(BodyCharset::isKnown)
                .map(Charset::forName);
    }

    /** Returns false if the content type declares a charset that not all clients can decode. */
    public static boolean isSupported(String contentType) {
        return declared(contentType)
                .filter(label -> !label.equals(BINARY) && !isKnown(label))
                .isEmpty();
    }

    /** Returns the content type for a UTF-8 body. It replaces any other declared charset, except {@code binary}. */
    public static String labelledUtf8(String contentType) {
        return PARAMETER
                .matcher(contentType)
                .replaceAll(found -> found.group(1) == null || found.group(1).matches("(?i)utf-?8|" + BINARY)
                        ? Matcher.quoteReplacement(found.group())
                        : "; charset=utf-8");
    }

    private static boolean isKnown(String label) {
        return SUPPORTED.matcher(label).matches() && Charset.isSupported(label);
    }

    /** Returns the text, with U+FFFD in place of malformed bytes. */
    public static String decode(String contentType, byte[] body) {
        return new String(body, charset(contentType, body));
    }

    /** Returns the text, or empty if the bytes are not valid in the charset. */
    public static Optional<String> decodeStrictly(String contentType, byte[] body) {
        try {
            return Optional.of(charset(contentType, body)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Selects the charset, falling back to UTF-8. Messages stored before routers validated the charset can have an unknown one. */
    private static Charset charset(String contentType, byte[] body) {
        if (contentType.isEmpty() || contentType.equals("text/plain; charset=utf-8")) {
            return StandardCharsets.UTF_8;
        }
        Charset charset = of(contentType).orElse(StandardCharsets.UTF_8);
        if (charset.equals(StandardCharsets.UTF_16) && body.length > 0 && body[0] != 0 && (body[0] & 0xfe) != 0xfe) {
            // There is no byte order mark, and the text does not start like big-endian ASCII.
            return StandardCharsets.UTF_16LE;
        }
        return charset;
    }
}
