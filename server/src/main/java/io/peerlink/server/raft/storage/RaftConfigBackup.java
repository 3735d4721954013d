package io.peerlink.server.raft.storage;

import io.peerlink.server.disk.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A backup copy of {@code raft-meta.conf}, the Raft configuration.
 *
 * <p>Ratis replaces that file even if it could not write the new one completely. A full disk would lose the member list
 * once the log is purged. The router updates the copy at its start and after each change, and halts if it cannot. The copy is
 * therefore always the previous content of the file. An empty copy means that the file did not exist yet.
 *
 * <p>The copy starts with the index of the last checkpoint for which it is valid. Only versions before 0.7.0 limit that index.
 *
 * @param file the copy; may be missing
 */
// Ratis workaround: lost-configuration
public record RaftConfigBackup(Path file) {
    private static final Logger LOGGER = LoggerFactory.getLogger(RaftConfigBackup.class);
    private static final String NAME = "configuration.kept";

    /** Returns the copy in this data directory. */
    public static RaftConfigBackup in(Path dataDirectory) {
        return new RaftConfigBackup(dataDirectory.resolve(NAME));
    }

    /** Returns true if the file holds a complete Ratis configuration. */
    static boolean isIntact(Path configuration) {
        try {
            return isConfiguration(Files.readAllBytes(configuration));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isConfiguration(byte[] bytes) {
        try {
            return LogEntryProto.parseFrom(bytes).hasConfigurationEntry();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Backs up a configuration file. A failure leaves the previous backup intact.
     *
     * @throws IOException if the backup fails or the configuration is incomplete
     */
    public void save(Path configuration) throws IOException {
        boolean missing = Files.notExists(configuration);
        byte[] bytes = missing ? new byte[0] : Files.readAllBytes(configuration);
        if (!missing && !isConfiguration(bytes)) {
            throw new IOException(configuration + " is incomplete");
        }
        if (!validFor(Long.MAX_VALUE).equals(Optional.of(ByteBuffer.wrap(bytes)))) {
            replace(
                    file,
                    ByteBuffer.allocate(Long.BYTES + bytes.length)
                            .putLong(Long.MAX_VALUE)
                            .put(bytes)
                            .flip());
        }
    }

    /** Returns the backup if it is intact and not older than the checkpoint at this index. */
    Optional<ByteBuffer> validFor(long checkpointIndex) {
        try {
            ByteBuffer copy = ByteBuffer.wrap(Files.readAllBytes(file));
            boolean upToDate = copy.remaining() >= Long.BYTES && copy.getLong() >= checkpointIndex;
            byte[] bytes = new byte[copy.remaining()];
            copy.get(bytes);
            return upToDate && (bytes.length == 0 || isConfiguration(bytes))
                    ? Optional.of(ByteBuffer.wrap(bytes))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Replaces an incomplete configuration with the backup, if that is valid. */
    void restore(Path configuration, long checkpointIndex) {
        validFor(checkpointIndex).ifPresent(bytes -> {
            LOGGER.warn("{} is incomplete; restoring it from the backup copy", configuration);
            try {
                if (bytes.hasRemaining()) {
                    replace(configuration, bytes);
                } else {
                    Files.delete(configuration);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot restore " + configuration, e);
            }
        });
    }

    private static void replace(Path target, ByteBuffer bytes) throws IOException {
        DurableFiles.replace(target, bytes, ".new");
    }
}
