package io.peerlink.client.identity;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.home.DurableFiles;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> not part of the SDK's API. Reads and atomically writes key files, with mode 0600 in directories with
 * mode 0700.
 */
public final class SecretFile {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OTHERS =
            EnumSet.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);

    private SecretFile() {}

    /**
     * Returns the contents of a key file. Group access is allowed, because Kubernetes uses it to give a pod its volumes.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file is missing, or every user can read or write it
     */
    public static String read(Path file) {
        try {
            if (posix(file) && !Collections.disjoint(Files.getPosixFilePermissions(file), OTHERS)) {
                throw bad(
                        "the key file " + file + " is readable or writable by every user",
                        "chmod 600 " + file + " (for a Kubernetes Secret, set defaultMode: 0440 and an fsGroup)",
                        null);
            }
            UserText text = UserText.decode(Files.readAllBytes(file));
            if (text.malformedLine().isPresent()) {
                throw new IOException("line " + text.malformedLine().getAsInt() + " " + text.notValid());
            }
            return text.normalized();
        } catch (NoSuchFileException e) {
            throw bad("key file not found: " + file, "Register the name on this machine, or copy its key here.", e);
        } catch (IOException e) {
            throw bad("the key file " + file + " cannot be read: " + e.getMessage(), "", e);
        }
    }

    /** Returns the exception for a corrupt key file. */
    public static PeerLinkException damaged(Path file, Exception cause) {
        return bad("the key file " + file + " is corrupt", "Restore it from a backup.", cause);
    }

    /**
     * Creates a file atomically by hard-linking a fsynced temporary file. If two writers race, the first one wins.
     *
     * @throws PeerLinkException BAD_IDENTITY if the file cannot be written
     */
    public static void writeIfAbsent(Path file, String text) {
        Path directory = Objects.requireNonNull(file.getParent(), "a key file must have a parent directory");
        try {
            createDirectory(directory);
            Path temporary = directory.resolve("." + file.getFileName() + "."
                    + Long.toHexString(ThreadLocalRandom.current().nextLong()));
            try {
                writeSynced(temporary, text.getBytes(StandardCharsets.US_ASCII));
                Files.createLink(file, temporary);
            } catch (FileAlreadyExistsException e) {
                // Another process created the file first, so its key is used.
                return;
            } finally {
                Files.deleteIfExists(temporary);
            }
            DurableFiles.syncDirectory(directory);
        } catch (IOException e) {
            throw bad("the key file " + file + " cannot be written: " + e.getMessage(), "", e);
        }
    }

    /**
     * Returns the other files in the same directory whose names match the pattern, sorted by name.
     *
     * @throws PeerLinkException BAD_IDENTITY if the directory cannot be read
     */
    public static List<Path> others(Path file, Pattern names) {
        Path directory = Objects.requireNonNull(file.getParent(), "a key file must have a parent directory");
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(other -> !other.equals(file)
                            && names.matcher(String.valueOf(other.getFileName()))
                                    .matches())
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw bad("the key files in " + directory + " cannot be listed: " + e.getMessage(), "", e);
        }
    }

    /** Atomically replaces one key file with another. */
    static void replace(Path from, Path to) {
        try {
            DurableFiles.move(from, to);
            // Sync the target directory first, so that a power failure can leave the key in both places but never in
            // neither.
            DurableFiles.syncDirectory(
                    Objects.requireNonNull(to.getParent(), "a key file must have a parent directory"));
            DurableFiles.syncDirectory(
                    Objects.requireNonNull(from.getParent(), "a key file must have a parent directory"));
        } catch (IOException e) {
            throw bad("the key file " + from + " cannot be moved to " + to + ": " + e.getMessage(), "", e);
        }
    }

    /** Creates a directory and its missing parents with mode 0700, and fsyncs them. */
    public static void createDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            createDirectory(parent);
        }
        if (posix(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(directory);
        }
        if (parent != null) {
            DurableFiles.syncDirectory(parent);
        }
    }

    /** Creates a file with mode 0600 and opens it for writing. */
    public static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file, EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly(file));
    }

    /** Creates a file with mode 0600, writes it and fsyncs it. */
    public static void writeSynced(Path file, byte[] bytes) throws IOException {
        try (FileChannel channel = create(file)) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
    }

    /** Returns the attributes for mode 0600, or none on a file system without POSIX permissions. */
    public static FileAttribute<?>[] ownerOnly(Path file) {
        return posix(file)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNER_ONLY)}
                : new FileAttribute<?>[0];
    }

    private static boolean posix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static PeerLinkException bad(String message, String hint, @Nullable Exception cause) {
        return cause == null
                ? new PeerLinkException(ErrorCode.BAD_IDENTITY, message, hint, false)
                : new PeerLinkException(ErrorCode.BAD_IDENTITY, message, hint, false, cause);
    }
}
