package io.peerlink.server.backup;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.peerlink.server.backup.RestoreException.Kind;
import io.peerlink.server.disk.DurableFiles;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateDigest;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** A backup: the files of a checkpoint and their manifest, {@code backup.json}. */
record BackupDirectory(
        Path path, String clusterId, LogPosition position, String digest, List<Checkpoint.Content> files) {
    private static final String MANIFEST = "backup.json";
    private static final int FORMAT = 1;
    /** SHA-256 in hex. */
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

    private static final int BUFFER_BYTES = 1 << 16;

    BackupDirectory {
        files = List.copyOf(files);
    }

    /** Reads the manifest without verifying the files that it lists. */
    static BackupDirectory read(Path path) {
        Path manifest = path.resolve(MANIFEST);
        if (Files.notExists(manifest)) {
            throw new RestoreException(Kind.NO_BACKUP, "there is no finished backup in " + path);
        }
        if (!Files.isReadable(manifest)) {
            throw new RestoreException(
                    Kind.UNREADABLE,
                    manifest
                            + " cannot be read: run the restore as the router's user, and make that user the owner of"
                            + " the backup (chown -R)");
        }
        try {
            Config config = ConfigFactory.parseFile(manifest.toFile());
            if (config.getInt("backup_format") != FORMAT) {
                throw new RestoreException(Kind.DAMAGED, manifest + " uses a newer backup format");
            }
            List<Checkpoint.Content> files = config.getConfigList("files").stream()
                    .map(file -> new Checkpoint.Content(
                            file.getString("name"),
                            file.getLong("size"),
                            Integer.parseUnsignedInt(file.getString("crc32c"), 16)))
                    .toList();
            String digest = config.getString("digest");
            if (!DIGEST.matcher(digest).matches()) {
                throw new RestoreException(Kind.DAMAGED, manifest + " is damaged: no digest");
            }
            return new BackupDirectory(
                    path,
                    config.getString("cluster_id"),
                    new LogPosition(config.getLong("term"), config.getLong("index")),
                    digest,
                    files);
        } catch (com.typesafe.config.ConfigException | NumberFormatException e) {
            throw new RestoreException(Kind.DAMAGED, manifest + " is damaged: " + e.getMessage());
        }
    }

    /**
     * Wraps a checkpoint as a backup.
     *
     * @param scratch a temporary directory, which this method creates and deletes
     */
    static BackupDirectory of(String clusterId, Checkpoint checkpoint, Path scratch) {
        StateDigest digest = PinnedCheckpoint.digest(checkpoint, scratch);
        return new BackupDirectory(
                checkpoint.directory(),
                clusterId,
                checkpoint.position(),
                HexFormat.of().formatHex(digest.all().toByteArray()),
                checkpoint.contents());
    }

    /** Copies the files that are not present yet, and verifies the size and checksum of each copy. */
    void copyTo(Path target, Set<Checkpoint.Content> present) throws IOException {
        for (Checkpoint.Content file : files) {
            if (present.contains(file)) {
                continue;
            }
            String name = file.name();
            // The manifest is untrusted, so a name must not escape the directory.
            if (name.indexOf('/') >= 0 || name.indexOf(0) >= 0 || !Files.isRegularFile(path.resolve(name))) {
                throw new RestoreException(Kind.DAMAGED, name + " is missing from " + path);
            }
            Path copy = target.resolve(name);
            Files.copy(path.resolve(name), copy);
            if (Files.size(copy) != file.sizeBytes() || crc(copy) != file.crc32c()) {
                throw new RestoreException(Kind.DAMAGED, path.resolve(name) + " is damaged");
            }
        }
    }

    /** Writes the manifest into the directory that holds the files. */
    void writeManifest(Path target, String routerId, int tableFormat, Instant takenAt) throws IOException {
        JsonObject manifest = new JsonObject();
        manifest.addProperty("backup_format", FORMAT);
        manifest.addProperty("cluster_id", clusterId);
        manifest.addProperty("router_id", routerId);
        manifest.addProperty(
                "version", String.valueOf(BackupDirectory.class.getPackage().getImplementationVersion()));
        manifest.addProperty("taken_at", takenAt.toString());
        manifest.addProperty("table_format", tableFormat);
        manifest.addProperty("term", position.term());
        manifest.addProperty("index", position.index());
        manifest.addProperty("digest", digest);
        JsonArray list = new JsonArray();
        for (Checkpoint.Content file : files) {
            JsonObject entry = new JsonObject();
            entry.addProperty("name", file.name());
            entry.addProperty("size", file.sizeBytes());
            entry.addProperty("crc32c", HexFormat.of().toHexDigits(file.crc32c()));
            list.add(entry);
        }
        manifest.add("files", list);
        String text = new GsonBuilder().setPrettyPrinting().create().toJson(manifest) + "\n";
        DurableFiles.replace(target.resolve(MANIFEST), StandardCharsets.UTF_8.encode(text), ".tmp");
    }

    static boolean isComplete(Path path) {
        return Files.isRegularFile(path.resolve(MANIFEST));
    }

    private static int crc(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                crc.update(buffer, 0, n);
            }
        }
        return (int) crc.getValue();
    }
}
