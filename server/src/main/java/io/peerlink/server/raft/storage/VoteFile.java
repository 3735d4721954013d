package io.peerlink.server.raft.storage;

import io.peerlink.server.disk.DurableFiles;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/** The file {@code raft-meta}, which holds a router's term and its vote in Ratis' format. */
record VoteFile(Path path) {
    /** @param logDirectory Ratis' {@code current} directory */
    static VoteFile in(Path logDirectory) {
        return new VoteFile(logDirectory.resolve("raft-meta"));
    }

    /** Returns the content, or empty if the file is missing or damaged. */
    Optional<RaftStorageMetadata> read() {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(path)) {
            properties.load(reader);
            String votedFor = properties.getProperty("votedFor");
            long term = Long.parseLong(properties.getProperty("term", ""));
            return votedFor == null || term < 0
                    ? Optional.empty()
                    : Optional.of(RaftStorageMetadata.valueOf(term, RaftPeerId.valueOf(votedFor)));
        } catch (NoSuchFileException | CharacterCodingException | IllegalArgumentException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path, e);
        }
    }

    /**
     * Replaces the file durably. A failure leaves the previous content.
     *
     * @param votedFor a Raft id, or empty for no vote
     */
    void write(long term, String votedFor) throws IOException {
        DurableFiles.replace(
                path, StandardCharsets.UTF_8.encode("term=" + term + "\nvotedFor=" + votedFor + "\n"), ".tmp");
    }
}
