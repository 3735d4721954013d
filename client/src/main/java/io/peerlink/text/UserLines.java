package io.peerlink.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stream line by line as {@link UserText}. It returns each line as soon as the line end arrives, so a program
 * can feed it through a pipe and wait for the answer. Not thread-safe.
 */
public final class UserLines {
    private static final int BOM_BYTES_MAX = 4;

    private final InputStream input;
    private @Nullable Charset charset;
    private boolean afterCarriageReturn;

    public UserLines(InputStream input) {
        this.input = new BufferedInputStream(input);
    }

    /** Returns the next line without its line end, or empty at the end of the stream. */
    public Optional<UserText> next() throws IOException {
        Charset encoding = charset == null ? detect() : charset;
        charset = encoding;
        byte[] lineFeed = "\n".getBytes(encoding);
        byte[] carriageReturn = "\r".getBytes(encoding);
        byte[] unit = new byte[lineFeed.length];
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int read; (read = input.readNBytes(unit, 0, unit.length)) > 0; ) {
            boolean isLineFeed = read == unit.length && Arrays.equals(unit, lineFeed);
            boolean completesCrLf = isLineFeed && afterCarriageReturn;
            afterCarriageReturn = read == unit.length && Arrays.equals(unit, carriageReturn);
            if (completesCrLf) {
                continue;
            }
            if (isLineFeed || afterCarriageReturn) {
                return Optional.of(UserText.decode(line.toByteArray(), encoding));
            }
            line.write(unit, 0, read);
        }
        return line.size() == 0 ? Optional.empty() : Optional.of(UserText.decode(line.toByteArray(), encoding));
    }

    private Charset detect() throws IOException {
        input.mark(BOM_BYTES_MAX);
        byte[] start = input.readNBytes(2);
        // A short first line in UTF-8 must not wait for more bytes.
        if (Arrays.equals(start, new byte[2]) || !UserText.detect(start).equals(StandardCharsets.UTF_8)) {
            input.reset();
            start = input.readNBytes(BOM_BYTES_MAX);
        }
        input.reset();
        return UserText.detect(start);
    }
}
