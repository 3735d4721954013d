package io.peerlink.client.identity;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.home.DurableFiles;
import io.peerlink.client.home.FileReplacement;
import io.peerlink.text.UserText;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * <b>Internal:</b> not part of the SDK's API. A line-oriented file with mode 0600 to which several processes can append
 * concurrently.
 *
 * <p>Instances are immutable and thread-safe. They also work on an interrupted thread, because they use streams; an
 * interrupt would close a channel.
 */
public final class LineFile {
    private static final Logger LOGGER = LoggerFactory.getLogger(LineFile.class);
    /** Excludes other threads, because file locks only exclude other processes. */
    private static final Object JVM_LOCK = new Object();

    private final Path file;
    private final String what;
    private final long bytesMax;

    /**
     * The identity and size of the file at one point in time.
     *
     * @param bytes the size; 0 if the file does not exist
     * @param key the file system's key; null if the file does not exist or the file system has no keys
     */
    public record Extent(long bytes, @Nullable Object key) {
        /** The extent of a file that does not exist. */
        public static final Extent NONE = new Extent(0, null);

        /** Returns true if the file has at most been created or appended to since {@code then}. */
        public boolean continues(Extent then) {
            return then.bytes == 0 || (Objects.equals(key, then.key) && bytes >= then.bytes);
        }
    }

    /**
     * Creates an accessor without opening the file.
     *
     * @param what the kind of entries, for error messages
     * @param bytesMax the maximum size; a larger file is rejected
     */
    public LineFile(Path file, String what, long bytesMax) {
        this.file = file.toAbsolutePath();
        this.what = what;
        this.bytesMax = bytesMax;
    }

    Path path() {
        return file;
    }

    /**
     * Returns all lines, or an empty list if the file does not exist.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be read
     */
    public List<String> lines() {
        try {
            if (Files.size(file) > bytesMax) {
                throw new IOException("the file is too large (limit " + bytesMax + " bytes)");
            }
            UserText text = UserText.decode(Files.readAllBytes(file));
            if (!text.charset().equals(StandardCharsets.UTF_8)) {
                // New lines are appended in UTF-8.
                throw new IOException("the file is encoded in " + text.charset() + "; save it as UTF-8");
            }
            if (text.malformedLine().isPresent()) {
                throw new IOException("line " + text.malformedLine().getAsInt() + " " + text.notValid());
            }
            return text.content().lines().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw bad("cannot be read", e);
        }
    }

    /**
     * Returns the file's current identity and size.
     *
     * @throws PeerLinkException BAD_IDENTITY if its attributes cannot be read
     */
    public Extent extent() {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Extent(attributes.size(), attributes.fileKey());
        } catch (NoSuchFileException e) {
            return Extent.NONE;
        } catch (IOException e) {
            throw bad("cannot be read", e);
        }
    }

    /**
     * Returns the lines in a byte range. Non-ASCII bytes are replaced.
     *
     * @param from the offset of the start of a line
     * @param to the end offset, exclusive
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be read or is too large
     */
    public List<String> lines(long from, long to) {
        try (FileInputStream in = new FileInputStream(file.toFile())) {
            if (to > bytesMax) {
                throw new IOException("the file is too large (limit " + bytesMax + " bytes)");
            }
            in.skipNBytes(from);
            return new String(in.readNBytes((int) (to - from)), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw bad("cannot be read", e);
        }
    }

    /**
     * Renames the file to {@code .NAME.old}, so that the next append starts a new one.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be moved
     */
    public void setAside() {
        Path old = sibling("old");
        try {
            DurableFiles.move(file, old);
            LOGGER.warn("the list of {} {} is unusable; moved it to {} and started a new one", what, file, old);
        } catch (IOException e) {
            throw bad("cannot be moved", e);
        }
    }

    /**
     * Runs an action while holding a lock on the file that excludes all threads and processes. Not reentrant.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be locked
     */
    public <T> T locked(Supplier<T> action) {
        synchronized (JVM_LOCK) {
            boolean interrupted = false;
            try {
                while (true) {
                    // Locking needs a channel, which an interrupt would close. Clear the interrupt, wait for the lock,
                    // and restore it later.
                    interrupted |= Thread.interrupted();
                    try (FileChannel channel = open(sibling("lock")).getChannel()) {
                        channel.lock();
                        return action.get();
                    } catch (IOException e) {
                        if (!Thread.currentThread().isInterrupted()) {
                            throw bad("cannot be locked", e);
                        }
                    }
                }
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    // Returns the path of a hidden sibling file. No valid name starts with a dot, so it cannot collide with another
    // peer's file.
    private Path sibling(String suffix) {
        return file.resolveSibling("." + file.getFileName() + "." + suffix);
    }

    /**
     * Appends a line. If a crash left a partial last line, that line is terminated first. A failed write is undone, so call this
     * method within {@link #locked}.
     *
     * @param durable true to fsync the line
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be written
     */
    public void append(String line, boolean durable) {
        boolean isNew = durable && !Files.exists(file);
        try (FileOutputStream out = open(file)) {
            long size = Files.size(file);
            try {
                out.write(((endsWithLine(size) ? "" : "\n") + line + "\n").getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // A reader would take a part of the line for an entry, such as a peer's newest key.
                try (RandomAccessFile torn = new RandomAccessFile(file.toFile(), "rw")) {
                    torn.setLength(size);
                }
                throw e;
            }
            if (durable) {
                out.getFD().sync();
            }
            if (isNew) {
                DurableFiles.syncDirectory(directory());
            }
        } catch (IOException e) {
            throw bad("cannot be written", e);
        }
    }

    private boolean endsWithLine(long size) throws IOException {
        if (size == 0) {
            return true;
        }
        try (FileInputStream in = new FileInputStream(file.toFile())) {
            in.skipNBytes(size - 1);
            return in.read() == '\n';
        }
    }

    /**
     * Replaces the contents atomically. A line that another process appends without {@link #locked} may be lost.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be written
     */
    public void replace(List<String> lines) {
        byte[] content = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            SecretFile.createDirectory(directory());
            FileReplacement.replace(file, out -> out.write(content), SecretFile.ownerOnly(file));
        } catch (IOException e) {
            throw bad("cannot be written", e);
        }
    }

    private Path directory() {
        return Objects.requireNonNull(file.getParent(), "an absolute path");
    }

    /** Opens a file for appending, creating it with mode 0600 if necessary. */
    private FileOutputStream open(Path path) throws IOException {
        SecretFile.createDirectory(directory());
        Set<StandardOpenOption> options = EnumSet.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileChannel.open(path, options, SecretFile.ownerOnly(path)).close();
        return new FileOutputStream(path.toFile(), true);
    }

    /** Returns the exception for a problem with this file. */
    PeerLinkException bad(String problem, Exception e) {
        return new PeerLinkException(
                ErrorCode.BAD_IDENTITY,
                "the list of " + what + " " + file + " " + problem + ": " + e.getMessage(),
                "Check the permissions of the file and of its directory, and the free disk space.",
                false,
                e);
    }
}
