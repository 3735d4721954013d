package io.peerlink.client.home;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Replaces files that belong together, such as a key and its certificate. No file changes until all new contents are on disk, so a failed
 * write leaves the previous files. A file must have one writer at a time. Works on an interrupted thread.
 */
public final class FileReplacement implements AutoCloseable {
    /** Produces the new content of a file. */
    @FunctionalInterface
    public interface Content {
        /** Writes the content, and leaves the stream open. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** The temporary file of each target. */
    private final Map<Path, Path> staged = new LinkedHashMap<>();

    /** Creates or replaces a single file atomically. */
    public static void replace(Path file, Content content, FileAttribute<?>... attributes) throws IOException {
        try (FileReplacement replacement = new FileReplacement()) {
            replacement.stage(file, content, attributes);
            replacement.commit();
        }
    }

    /** Writes and fsyncs a hidden file beside the target, and returns its path. */
    public Path stage(Path file, Content content, FileAttribute<?>... attributes) throws IOException {
        Path temporary = file.resolveSibling("." + file.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        staged.put(file, Files.createFile(temporary, attributes));
        try (FileOutputStream raw = new FileOutputStream(temporary.toFile())) {
            OutputStream out = new BufferedOutputStream(raw);
            content.writeTo(out);
            out.flush();
            raw.getFD().sync();
        } catch (IOException e) {
            // A stream's exception does not name its file.
            IOException named = new FileSystemException(file.toString(), null, e.getMessage());
            named.initCause(e);
            throw named;
        }
        return temporary;
    }

    /** Renames the staged files in their order. The renames are durable only after {@link DurableFiles#syncDirectory}. */
    public void commit() throws IOException {
        for (Map.Entry<Path, Path> file : staged.entrySet()) {
            DurableFiles.move(file.getValue(), file.getKey());
        }
        staged.clear();
    }

    /** Deletes the staged files that were not committed. */
    @Override
    public void close() throws IOException {
        for (Path temporary : staged.values()) {
            Files.deleteIfExists(temporary);
        }
    }
}
