package io.peerlink.statemachine.snapshot;

import io.peerlink.state.v1.CheckpointFile;
import io.peerlink.state.v1.CheckpointManifest;
import io.peerlink.statemachine.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A checkpoint: a directory of database files with a manifest. A published checkpoint is named {@code <term>_<index>} and is immutable.
 *
 * @param directory the checkpoint's directory
 * @param position the last log entry that it covers
 */
public record Checkpoint(Path directory, LogPosition position) {
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})_(\\d{1,18})");

    static Checkpoint at(Path parent, LogPosition position) {
        return new Checkpoint(parent.resolve(position.term() + "_" + position.index()), position);
    }

    /**
     * Publishes a complete, fsynced checkpoint with an atomic rename. The rename is durable when this method returns.
     *
     * @param parent the directory of published checkpoints. It must be on the same file system and have no checkpoint at this position
     */
    public Checkpoint moveTo(Path parent) {
        Checkpoint named = at(parent, position);
        // An existing directory can only come from an interrupted transfer, because a published checkpoint is never
        // re-created.
        CheckpointFiles.delete(named.directory);
        try {
            Files.move(directory, named.directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new CheckpointException("cannot rename " + directory, e);
        }
        CheckpointFiles.sync(parent);
        return named;
    }

    /** Returns the published checkpoints under {@code parent}, newest first. Ignores temporary and unrelated files. */
    public static List<Checkpoint> list(Path parent) {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        List<Checkpoint> found = new ArrayList<>();
        try (Stream<Path> children = Files.list(parent)) {
            for (Path child : (Iterable<Path>) children::iterator) {
                Matcher name = NAME.matcher(child.getFileName().toString());
                if (name.matches() && Files.isRegularFile(child.resolve(Manifest.FILE_NAME))) {
                    found.add(new Checkpoint(
                            child, new LogPosition(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)))));
                }
            }
        } catch (IOException e) {
            throw new CheckpointException("cannot list checkpoints in " + parent, e);
        }
        found.sort(Comparator.comparingLong(
                        (Checkpoint checkpoint) -> checkpoint.position().term())
                .thenComparingLong(checkpoint -> checkpoint.position().index())
                .reversed());
        return List.copyOf(found);
    }

    /** Returns the files to transfer, including the manifest, in sorted order. */
    public List<Path> files() {
        // Use the manifest instead of listing the directory, because Ratis adds its own checksum files to a received
        // checkpoint.
        List<Path> files = new ArrayList<>();
        manifest().getFilesList().forEach(file -> files.add(directory.resolve(file.getName())));
        files.add(directory.resolve(Manifest.FILE_NAME));
        files.sort(Comparator.naturalOrder());
        return List.copyOf(files);
    }

    /**
     * Checks sizes and checksums of every file against the manifest.
     *
     * @throws io.peerlink.statemachine.snapshot.CheckpointException naming the file that is missing or damaged
     */
    public void verify() {
        verifyUpTo(Long.MAX_VALUE);
    }

    /**
     * Like {@link #verify}, but reads at most this many bytes of table files. It checks only the sizes of the others.
     *
     * @return the files that it did not read
     */
    public List<Content> verifyUpTo(long tableBytesMax) {
        CheckpointManifest manifest = manifest();
        if (manifest.getTerm() != position.term() || manifest.getIndex() != position.index()) {
            throw new CheckpointException(directory.resolve(Manifest.FILE_NAME) + " is of another checkpoint: "
                    + manifest.getTerm() + "_" + manifest.getIndex());
        }
        List<Content> unread = new ArrayList<>();
        long bytesLeft = tableBytesMax;
        for (CheckpointFile listed : manifest.getFilesList()) {
            Content file = Content.of(listed);
            long tableBytes = CheckpointFiles.isTable(Path.of(file.name())) ? file.sizeBytes() : 0;
            if (tableBytes <= bytesLeft) {
                verifyFile(file);
                bytesLeft -= tableBytes;
            } else {
                verifySize(file);
                unread.add(file);
            }
        }
        return unread;
    }

    /** Like {@link #verify}, for one file. */
    public void verifyFile(Content file) {
        verifySize(file);
        Path path = directory.resolve(file.name());
        if (CheckpointFiles.describe(path).getCrc32C() != file.crc32c()) {
            throw new DamagedFileException(path, "wrong checksum");
        }
    }

    private void verifySize(Content file) {
        Path path = directory.resolve(file.name());
        if (!Files.isRegularFile(path)) {
            throw new CheckpointException(path + " is missing");
        }
        long bytes = path.toFile().length();
        if (bytes != file.sizeBytes()) {
            throw new DamagedFileException(path, bytes + " bytes instead of " + file.sizeBytes());
        }
    }

    /** The expected name, size and checksum of a checkpoint file. */
    public record Content(String name, long sizeBytes, int crc32c) {
        private static Content of(CheckpointFile file) {
            return new Content(file.getName(), file.getSizeBytes(), file.getCrc32C());
        }
    }

    /** Returns all files as the manifest describes them, and the manifest itself, in the order of {@link #files}. It reads no other file. */
    public List<Content> contents() {
        CheckpointFile itself = CheckpointFiles.describe(directory.resolve(Manifest.FILE_NAME));
        return Stream.concat(manifest().getFilesList().stream(), Stream.of(itself))
                .map(Content::of)
                .sorted(Comparator.comparing(Content::name))
                .toList();
    }

    /** Returns the table files as the manifest describes them.  */
    public List<Content> tables() {
        return manifest().getFilesList().stream()
                .filter(file -> CheckpointFiles.isTable(Path.of(file.getName())))
                .map(Content::of)
                .toList();
    }

    /** Returns the table format. */
    public int format() {
        return manifest().getFormat();
    }

    /**
     * Copies the checkpoint, hard-linking its table files, so that the copy survives the deletion of the original.
     *
     * @param parent an existing directory, in which the copy is created under the same name
     */
    public Checkpoint linkTo(Path parent) {
        Path copy = parent.resolve(directory.getFileName());
        CheckpointFiles.recreate(copy);
        for (Path file : files()) {
            CheckpointFiles.linkOrCopy(file, copy.resolve(file.getFileName()));
        }
        return new Checkpoint(copy, position);
    }

    /** Fsyncs every file and the directories. Used for checkpoints received over the network. */
    public void sync() {
        files().forEach(CheckpointFiles::sync);
        CheckpointFiles.sync(directory);
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            CheckpointFiles.sync(parent);
        }
    }

    /** Restores the checkpoint's database into a directory. Table files are immutable, so they are hard-linked. */
    public void restoreTo(Path liveDirectory) {
        for (CheckpointFile file : manifest().getFilesList()) {
            CheckpointFiles.linkOrCopy(directory.resolve(file.getName()), liveDirectory.resolve(file.getName()));
        }
    }

    CheckpointManifest manifest() {
        return Manifest.read(directory);
    }
}
