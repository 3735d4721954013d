package io.peerlink.cli.command.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.text.BodyCharset;
import io.peerlink.text.UserText;
import java.nio.charset.Charset;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the input of {@code peerlink send} to a message whose content type matches its bytes. */
final class MessageBody {
    private static final String BINARY = "application/octet-stream";
    private static final Pattern DECLARES_UTF_8 = Pattern.compile("(?i)^$|charset=\"?utf-?8");
    /** Text has no control characters other than BEL to CR, the DOS end-of-file mark and ESC. */
    private static final Pattern NOT_TEXT = Pattern.compile("[\\x00-\\x06\\x0E-\\x19\\x1C-\\x1F]");

    private MessageBody() {}

    /**
     * @param source the name of the file or stream in messages
     * @param contentType the type that the user gave; the bytes are sent unchanged unless it declares UTF-8
     */
    static OutgoingMessage ofBytes(String to, byte[] bytes, String source, @Nullable String contentType) {
        if (contentType != null && !DECLARES_UTF_8.matcher(contentType).find()) {
            // Tools such as file(1) declare charset=binary for other types.
            if (contentType.regionMatches(true, 0, "text/", 0, "text/".length())) {
                charset(contentType);
            }
            return OutgoingMessage.bytes(to, bytes, contentType);
        }
        UserText text = UserText.decode(bytes);
        if (contentType == null && isBinary(text)) {
            return OutgoingMessage.bytes(to, bytes, BINARY);
        }
        if (text.malformedLine().isPresent()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    source + ": line " + text.malformedLine().getAsInt() + " " + text.notValid(),
                    "convert it (iconv -f WINDOWS-1252 -t UTF-8), or send the bytes unchanged with --content-type "
                            + BINARY);
        }
        return ofText(to, text.content(), contentType);
    }

    /** Binary data can look like UTF-16, so only a byte order mark followed by valid text is converted. */
    private static boolean isBinary(UserText text) {
        boolean valid = text.malformedLine().isEmpty();
        boolean controls = NOT_TEXT.matcher(text.content()).find();
        if (text.charset().equals(UTF_8)) {
            return valid ? text.content().indexOf(0) >= 0 : controls;
        }
        return !text.byteOrderMark() || !valid || controls;
    }

    /** Encodes the text in the charset that the content type declares. */
    static OutgoingMessage ofArguments(String to, String text, @Nullable String contentType) {
        if (contentType == null) {
            return ofText(to, text, null);
        }
        Charset charset = charset(contentType);
        if (!charset.canEncode() || !charset.newEncoder().canEncode(text)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "the text cannot be encoded as " + charset.name(),
                    "declare charset=utf-8");
        }
        return OutgoingMessage.bytes(to, text.getBytes(charset), contentType);
    }

    private static Charset charset(String contentType) {
        return BodyCharset.of(contentType)
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE,
                        "USAGE",
                        "unknown charset in --content-type " + contentType,
                        "use a name such as utf-8 or iso-8859-1"));
    }

    private static OutgoingMessage ofText(String to, String text, @Nullable String contentType) {
        return OutgoingMessage.bytes(
                to, text.getBytes(UTF_8), contentType == null ? OutgoingMessage.TEXT : contentType);
    }
}
