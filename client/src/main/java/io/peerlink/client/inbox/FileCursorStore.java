package io.peerlink.client.inbox;

import io.peerlink.client.CursorStore;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * One cursor in one file, which is overwritten in place because it changes with every message. A failed write is undone.
 *
 * <p>The first line is {@code sequence crc cluster peer}. The second line, {@code time crc cluster peer}, is absent if the entry's time is
 * unknown. There is no fsync: a process crash loses nothing that was written, and after a power cut a torn file fails its checksums and
 * counts as 0. The file is open only during a call. Guarded by itself.
 */
public final class FileCursorStore implements CursorStore {
    private static final Position NONE = new Position(0, 0);

    private final Path file;

    /** Creates the store without opening the file. */
    public FileCursorStore(Path file) {
        this.file = file;
    }

    @Override
    public long load(String clusterId, String peer) {
        return loadPosition(clusterId, peer).inboxSequence();
    }

    @Override
    public void save(String clusterId, String peer, long inboxSequence) {
        savePosition(clusterId, peer, new Position(inboxSequence, 0));
    }

    @Override
    public synchronized Position loadPosition(String clusterId, String peer) {
        try {
            if (!Files.exists(file)) {
                return NONE;
            }
            String text = Files.readString(file, StandardCharsets.UTF_8);
            List<Long> numbers = text.lines()
                    .map(line -> Long.parseLong(line.split(" ", 2)[0]))
                    .toList();
            if (numbers.isEmpty()) {
                return NONE;
            }
            Position position = new Position(numbers.get(0), numbers.size() > 1 ? numbers.get(1) : 0);
            return text.equals(text(clusterId, peer, position)) ? position : NONE;
        } catch (NumberFormatException e) {
            return NONE;
        } catch (IOException e) {
            throw failed("read", e);
        }
    }

    @Override
    public synchronized void savePosition(String clusterId, String peer, Position position) {
        byte[] bytes = text(clusterId, peer, position).getBytes(StandardCharsets.UTF_8);
        // A FileChannel would fail on an interrupted thread.
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            long length = open.length();
            byte[] overwritten = new byte[(int) Math.min(length, bytes.length)];
            open.readFully(overwritten);
            open.seek(0);
            try {
                open.write(bytes);
            } catch (IOException e) {
                open.setLength(length);
                open.seek(0);
                open.write(overwritten);
                throw e;
            }
            if (length > bytes.length) {
                open.setLength(bytes.length);
            }
        } catch (IOException e) {
            throw failed("write", e);
        }
    }

    private static String text(String clusterId, String peer, Position position) {
        String owner = clusterId + " " + peer;
        String cursor = line(position.inboxSequence(), owner);
        return position.atMs() == 0 ? cursor : cursor + line(position.atMs(), owner);
    }

    private static String line(long number, String owner) {
        CRC32C crc = new CRC32C();
        crc.update((number + " " + owner).getBytes(StandardCharsets.UTF_8));
        return String.format(Locale.ROOT, "%020d %08x %s%n", number, crc.getValue(), owner);
    }

    private PeerLinkException failed(String what, IOException e) {
        return new PeerLinkException(
                ErrorCode.INTERNAL, "cannot " + what + " the cursor file " + file + ": " + e.getMessage(), "", true, e);
    }
}
