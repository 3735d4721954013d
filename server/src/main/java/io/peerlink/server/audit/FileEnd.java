package io.peerlink.server.audit;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The tail of a line-oriented file.
 *
 * @param completeBytes the total size of the complete lines in bytes
 * @param lastLine the last complete line without its terminator; empty if there is none
 * @param cutOff up to 8 KiB of the unterminated text after the last complete line
 */
record FileEnd(long completeBytes, String lastLine, String cutOff) {
    private static final int BLOCK = 8_192;

    /** Reads backwards from the end of the file, only as far as necessary. Treats a missing file as empty. */
    static FileEnd of(Path file) throws IOException {
        if (!Files.exists(file)) {
            return new FileEnd(0, "", "");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long size = channel.size();
            long completeBytes = afterLastNewline(channel, size);
            String last = completeBytes == 0
                    ? ""
                    : text(channel, afterLastNewline(channel, completeBytes - 1), completeBytes - 1);
            return new FileEnd(
                    completeBytes, last, text(channel, completeBytes, Math.min(size, completeBytes + BLOCK)));
        }
    }

    private static long afterLastNewline(FileChannel channel, long before) throws IOException {
        for (long end = before; end > 0; end = Math.max(0, end - BLOCK)) {
            long begin = Math.max(0, end - BLOCK);
            byte[] block = bytes(channel, begin, end);
            for (int i = block.length - 1; i >= 0; i--) {
                if (block[i] == '\n') {
                    return begin + i + 1;
                }
            }
        }
        return 0;
    }

    private static String text(FileChannel channel, long begin, long end) throws IOException {
        return new String(bytes(channel, begin, end), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(FileChannel channel, long begin, long end) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(end - begin));
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, begin + bytes.position()) < 0) {
                throw new EOFException("the file was truncated while being read");
            }
        }
        return bytes.array();
    }
}
