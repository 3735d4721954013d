package io.peerlink.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Decoded text from a user's file or pipe: UTF-8, UTF-16 or UTF-32, with or without a byte order mark, and with LF, CRLF or CR line ends.
 * Other encodings cannot be detected reliably, so their bytes are reported as malformed.
 *
 * @param content the text with its own line ends and without the byte order mark; U+FFFD stands for malformed bytes
 * @param charset the detected encoding
 * @param byteOrderMark whether the bytes began with a byte order mark
 * @param malformedLine the first line with malformed bytes, counted from 1
 */
public record UserText(String content, Charset charset, boolean byteOrderMark, OptionalInt malformedLine) {
    /** The character that replaces malformed bytes in {@link #content}. */
    public static final char REPLACEMENT = '\uFFFD';

    private static final Charset UTF_32BE = Charset.forName("UTF-32BE");
    private static final Charset UTF_32LE = Charset.forName("UTF-32LE");

    /** Detects the encoding and decodes. */
    public static UserText decode(byte[] bytes) {
        return decode(bytes, detect(bytes));
    }

    static UserText decode(byte[] bytes, Charset charset) {
        byte[] mark = "\uFEFF".getBytes(charset);
        boolean marked = bytes.length >= mark.length && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
        int start = marked ? mark.length : 0;
        CharBuffer valid = CharBuffer.allocate(bytes.length);
        boolean malformed = charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes, start, bytes.length - start), valid, true)
                .isError();
        String prefix = valid.flip().toString();
        return new UserText(
                malformed ? new String(bytes, start, bytes.length - start, charset) : prefix,
                charset,
                marked,
                malformed ? OptionalInt.of(lineAt(prefix, prefix.length())) : OptionalInt.empty());
    }

    /** Reads the byte order mark. Without one, the zero bytes of an initial ASCII character reveal the encoding. */
    public static Charset detect(byte[] start) {
        int first = start.length < 2 ? -1 : (start[0] & 0xFF) << 8 | (start[1] & 0xFF);
        boolean zerosFollow = start.length >= 4 && start[2] == 0 && start[3] == 0;
        if (first == 0 && start.length >= 4) {
            return UTF_32BE;
        }
        if (first == 0xFEFF || isAscii(first)) {
            return StandardCharsets.UTF_16BE;
        }
        if (first == 0xFFFE || isAscii(Character.reverseBytes((char) first))) {
            return zerosFollow ? UTF_32LE : StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }

    private static boolean isAscii(int codeUnit) {
        return codeUnit > 0 && codeUnit < 0x80;
    }

    /** Converts a PEM file to what the JDK's parsers accept. Other content, such as DER, is returned unchanged. */
    public static byte[] pem(byte[] bytes) {
        String text = decode(bytes).normalized();
        return text.contains("-----BEGIN ") ? text.getBytes(StandardCharsets.US_ASCII) : bytes;
    }

    /** Returns the line of {@code text} that holds the character at {@code index}, counted from 1. */
    public static int lineAt(String text, int index) {
        return (int) (text.substring(0, index) + ".").lines().count();
    }

    /** Returns the content with LF line ends. */
    public String normalized() {
        return content.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Returns the end of an error message about malformed bytes, to follow a subject such as "line 3". */
    public String notValid() {
        return "is not valid " + charset.name()
                + (charset.equals(StandardCharsets.UTF_8) ? " (it may be Latin-1 or Windows-1252)" : "");
    }
}
