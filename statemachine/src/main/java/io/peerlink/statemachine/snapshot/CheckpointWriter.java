package io.peerlink.statemachine.snapshot;

import io.peerlink.state.v1.CheckpointFile;
import io.peerlink.state.v1.CheckpointManifest;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.store.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Creates checkpoints of the open database. A checkpoint gets its final name only after all of its files are durable. */
public final class CheckpointWriter {
    private final RocksStore store;
    private final Function<Path, Content> contents;

    /** The last entry that a database holds, and its table format. */
    public record Content(LogPosition position, int format) {}

    /** @param contents reads the position and format of a closed database */
    public CheckpointWriter(RocksStore store, Function<Path, Content> contents) {
        this.store = store;
        this.contents = contents;
    }

    /**
     * Creates a checkpoint in a staging directory without blocking the apply thread. {@link Checkpoint#moveTo} publishes it. The checkpoint
     * includes at least the entries applied before the call. Calls must not overlap.
     *
     * @param parent the directory of published checkpoints; only read
     * @param staging the staging directory; existing content is deleted
     */
    public Checkpoint prepare(Path parent, Path staging) {
        CheckpointFiles.delete(staging);
        store.copyTo(staging);
        Content content = contents.apply(staging);
        Checkpoint checkpoint = new Checkpoint(staging, content.position());
        complete(checkpoint, content.format(), parent);
        return checkpoint;
    }

    /** Creates {@code parent/<term>_<index>} unless it exists. Runs on the apply thread and blocks it. */
    public Checkpoint write(Path parent, Content content) {
        LogPosition position = content.position();
        Checkpoint checkpoint = Checkpoint.at(parent, position);
        if (Files.isRegularFile(checkpoint.directory().resolve(Manifest.FILE_NAME))) {
            return checkpoint;
        }
        Path temporary = parent.resolve(".tmp-" + checkpoint.directory().getFileName());
        CheckpointFiles.recreate(temporary);
        CheckpointFiles.delete(temporary);
        store.copyTo(temporary);
        Checkpoint unnamed = new Checkpoint(temporary, position);
        complete(unnamed, content.format(), parent);
        return unnamed.moveTo(parent);
    }

    /** Writes the manifest and fsyncs all files. */
    private void complete(Checkpoint checkpoint, int format, Path parent) {
        Path directory = checkpoint.directory();
        Map<String, CheckpointFile> known = knownTables(parent, directory);
        CheckpointManifest.Builder manifest = CheckpointManifest.newBuilder()
                .setFormat(format)
                .setTerm(checkpoint.position().term())
                .setIndex(checkpoint.position().index());
        for (Path file : CheckpointFiles.list(directory)) {
            CheckpointFile described = known.get(file.getFileName().toString());
            if (described == null) {
                CheckpointFiles.sync(file);
                described = CheckpointFiles.describe(file);
                if (CheckpointFiles.isTable(file)) {
                    TableChecksums.verify(file, store.blobTableId());
                }
            }
            manifest.addFiles(described);
        }
        Manifest.write(directory, manifest.build());
        CheckpointFiles.sync(directory.resolve(Manifest.FILE_NAME));
        CheckpointFiles.sync(directory);
    }

    /** Returns the table files that are hard links to those of the newest checkpoint, and are thus already synced and checksummed. */
    private static Map<String, CheckpointFile> knownTables(Path parent, Path temporary) {
        Map<String, CheckpointFile> known = new TreeMap<>();
        for (Checkpoint newest : Checkpoint.list(parent).stream().limit(1).toList()) {
            for (CheckpointFile file : newest.manifest().getFilesList()) {
                Path now = temporary.resolve(file.getName());
                Path before = newest.directory().resolve(file.getName());
                if (CheckpointFiles.isTable(now) && isSameFile(before, now)) {
                    known.put(file.getName(), file);
                }
            }
        }
        return known;
    }

    private static boolean isSameFile(Path before, Path now) {
        try {
            return Files.isSameFile(before, now);
        } catch (NoSuchFileException e) {
            // The open database can delete table files at any time.
            return false;
        } catch (IOException e) {
            throw new CheckpointException("cannot compare " + before + " and " + now, e);
        }
    }
}
