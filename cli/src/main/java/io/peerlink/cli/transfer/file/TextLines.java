package io.peerlink.cli.transfer.file;

import io.peerlink.text.UserText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a file as people save it: plain or gzip, in UTF-8 or UTF-16, with or without a byte order mark, and with any line ending. In a
 * file that is a JSON array, each element counts as a line.
 */
public final class TextLines {
    /** Room for the largest body that routers can accept, even if JSON escapes every byte. */
    static final int LENGTH_MAX = 8 << 20;

    private static final int BUFFER = 64 * 1_024;
    /** The decoder's replacement for malformed bytes. Valid input has this surrogate only as the second of a pair. */
    private static final char MALFORMED = '\udfff';

    private final Charset charset;
    private final Reader reader;
    private final char[] buffer = new char[BUFFER];
    private final @Nullable ArrayElements array;
    private int position;
    private int end;
    private boolean afterCarriageReturn;
    private long number;

    public TextLines(InputStream file) throws IOException {
        InputStream input = new BufferedInputStream(file, BUFFER);
        byte[] start = peek(input);
        if (start.length >= 2 && start[0] == 0x1f && start[1] == (byte) 0x8b) {
            input = new BufferedInputStream(new GZIPInputStream(input, BUFFER), BUFFER);
            start = peek(input);
        }
        charset = UserText.detect(start);
        reader = new InputStreamReader(
                input,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(MALFORMED)));
        fill();
        array = new String(buffer, 0, end).replace('\ufeff', ' ').stripLeading().startsWith("[")
                ? new ArrayElements()
                : null;
    }

    public boolean isArray() {
        return array != null;
    }

    private static byte[] peek(InputStream input) throws IOException {
        input.mark(4);
        byte[] start = input.readNBytes(4);
        input.reset();
        return start;
    }

    /** Returns the number of the line that was last read, or that is being read. */
    public long number() {
        return number;
    }

    /**
     * Returns the next line, or null at the end.
     *
     * @throws IOException also for a line that is too long, without reading the rest of it
     */
    public @Nullable String next() throws IOException {
        number++;
        return array == null ? nextLine() : nextElement(array);
    }

    private @Nullable String nextElement(ArrayElements elements) throws IOException {
        while (position < end || fill()) {
            String element = elements.add(buffer[position++]);
            if (element != null) {
                return element;
            }
        }
        elements.requireEnd();
        return null;
    }

    private @Nullable String nextLine() throws IOException {
        StringBuilder line = new StringBuilder();
        while (position < end || fill()) {
            if (afterCarriageReturn && buffer[position] == '\n') {
                position++;
            }
            afterCarriageReturn = false;
            int start = position;
            while (position < end && buffer[position] != '\n' && buffer[position] != '\r') {
                position++;
            }
            if (line.length() + position - start > LENGTH_MAX) {
                throw new IOException(
                        "the line is too long (limit 8,388,608 characters); write one JSON object per line");
            }
            line.append(buffer, start, position - start);
            if (position < end) {
                afterCarriageReturn = buffer[position++] == '\r';
                return withoutMark(line);
            }
        }
        return line.isEmpty() ? null : withoutMark(line);
    }

    /** Concatenated files have a byte order mark at the start of each. */
    private static String withoutMark(StringBuilder line) {
        return line.substring(!line.isEmpty() && line.charAt(0) == '\ufeff' ? 1 : 0);
    }

    private boolean fill() throws IOException {
        position = 0;
        end = Math.max(0, reader.read(buffer));
        return end > 0;
    }

    /** Throws {@link InvalidLine} if the line had bytes that are not valid in the file's encoding. */
    public void requireDecoded(String line) {
        if (line.indexOf(MALFORMED) >= 0 && line.codePoints().anyMatch(point -> point == MALFORMED)) {
            throw new InvalidLine("the text is not valid " + charset.name()
                    + "; if it is Latin-1 or Windows-1252, convert the file with iconv");
        }
    }
}
