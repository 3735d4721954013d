package io.peerlink.client;

import io.peerlink.client.home.FileReplacement;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A follower's position in a file, which the JavaScript and Python clients can also use. It keeps all entries in memory. Its methods throw {@link
 * UncheckedIOException}. Thread-safe.
 *
 * <p>Each write appends a line, and the file is rewritten once most of its lines are outdated. A power cut can lose the latest lines, which only
 * repeats events. A second file, with the suffix {@code .lock}, keeps another process from using the store.
 */
public final class FileFollowStore implements FollowStore, AutoCloseable {
    private static final String HEADER = "peerlink follow 1";
    private static final Pattern ENTRY = Pattern.compile("([!-~]+) ([ -~]*);");
    private static final int OUTDATED_LINES_MIN = 1_000;

    private final Path file;
    private final FileChannel lock;
    private final Map<String, String> values = new LinkedHashMap<>();
    /** Null if the file must be rewritten before the next append. */
    private @Nullable OutputStream appends;

    private int lines;

    private FileFollowStore(Path file, FileChannel lock) {
        this.file = file;
        this.lock = lock;
    }

    /** Opens the store, and creates its file if that is missing. It refuses a file of another kind, and one that is in use. */
    public static FileFollowStore open(Path file) {
        try {
            FileFollowStore store = new FileFollowStore(
                    file,
                    FileChannel.open(
                            file.resolveSibling(file.getFileName() + ".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE));
            try {
                store.acquire();
                store.load();
                store.rewrite();
                return store;
            } catch (IOException | RuntimeException e) {
                store.close();
                throw e;
            }
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    private void acquire() throws IOException {
        try {
            if (lock.tryLock() == null) {
                throw new OverlappingFileLockException();
            }
        } catch (OverlappingFileLockException e) {
            throw new IOException("another follower is using it", e);
        }
    }

    /** Reads up to the first damaged line, because later lines could skip the events that the lost one covered. */
    private void load() throws IOException {
        if (!Files.exists(file) || Files.size(file) == 0) {
            return;
        }
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            if (!HEADER.equals(reader.readLine())) {
                throw new IOException("it is not the state of a follower");
            }
            Matcher entry = ENTRY.matcher("");
            for (String line = reader.readLine();
                    line != null && entry.reset(line).matches();
                    line = reader.readLine()) {
                values.put(entry.group(1), entry.group(2));
            }
        }
    }

    private OutputStream rewrite() throws IOException {
        closeAppends();
        FileReplacement.replace(file, out -> {
            out.write((HEADER + "\n").getBytes(StandardCharsets.US_ASCII));
            for (Map.Entry<String, String> entry : values.entrySet()) {
                out.write(line(entry.getKey(), entry.getValue()));
            }
        });
        lines = values.size();
        OutputStream opened = new FileOutputStream(file.toFile(), true);
        appends = opened;
        return opened;
    }

    @Override
    public synchronized Optional<String> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    @Override
    public synchronized void put(String key, String value) {
        if (!lock.isOpen()) {
            throw new IllegalStateException("the store is closed");
        }
        try {
            OutputStream out = appends == null || lines > 2 * values.size() + OUTDATED_LINES_MIN ? rewrite() : appends;
            try {
                out.write(line(key, value));
            } catch (IOException e) {
                // The file may end with a part of the line.
                closeAppends();
                throw e;
            }
        } catch (IOException e) {
            throw failed(file, e);
        }
        lines++;
        values.put(key, value);
    }

    @Override
    public synchronized Collection<String> keys() {
        return List.copyOf(values.keySet());
    }

    /** Releases the file. Close the follower first. */
    @Override
    public synchronized void close() {
        try (lock) {
            closeAppends();
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    private void closeAppends() throws IOException {
        OutputStream open = appends;
        appends = null;
        if (open != null) {
            open.close();
        }
    }

    private static byte[] line(String key, String value) {
        return (key + " " + value + ";\n").getBytes(StandardCharsets.US_ASCII);
    }

    private static UncheckedIOException failed(Path file, IOException cause) {
        return new UncheckedIOException(
                "cannot use " + file + ": " + (cause instanceof FileSystemException ? cause : cause.getMessage()),
                cause);
    }
}
