package io.peerlink.server.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/** Atomic file operations whose result is on disk when they return. */
public final class DurableFiles {
    private DurableFiles() {}

    /**
     * Replaces a file's content. After a crash or a failure, the file has either the old or the new content. An interrupt does not fail
     * the call, so an exception always indicates a fault of the file system.
     *
     * @param temporarySuffix appended to the file's name for the temporary file, which a crash may leave behind
     */
    public static void replace(Path file, ByteBuffer content, String temporarySuffix) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + temporarySuffix);
        try {
            write(temporary, content.duplicate());
            move(temporary, file);
        } catch (ClosedByInterruptException e) {
            Thread.interrupted();
            try {
                replace(file, content, temporarySuffix);
            } finally {
                Thread.currentThread().interrupt();
            }
        } catch (IOException e) {
            temporary.toFile().delete();
            throw e;
        }
    }

    private static void write(Path file, ByteBuffer content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                channel.write(content);
            }
            channel.force(true);
        }
    }

    /** Atomically renames a file or directory, replacing an existing file, and syncs the target's parent directory. */
    public static void move(Path source, Path target) throws IOException {
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncDirectory(Objects.requireNonNull(target.toAbsolutePath().getParent()));
    }

    /** Makes the creation, renaming and deletion of a directory's entries durable. */
    public static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
