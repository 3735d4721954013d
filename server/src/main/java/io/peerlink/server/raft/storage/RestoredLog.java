package io.peerlink.server.raft.storage;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.transport.RaftMembers;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates the Ratis directories of a member that has a snapshot but no log. Ratis continues after the snapshot, with the configured routers
 * as members.
 */
public final class RestoredLog {
    private final Path raftDirectory;
    private final Path group;

    private RestoredLog(Path raftDirectory, Path group) {
        this.raftDirectory = raftDirectory;
        this.group = group;
    }

    /** Returns the layout for the configured Raft group, without creating anything. */
    public static RestoredLog in(Path raftDirectory, ServerConfig config) {
        return new RestoredLog(
                raftDirectory,
                raftDirectory.resolve(
                        RaftMembers.group(config).getGroupId().getUuid().toString()));
    }

    /** Creates the empty directories. */
    public void layOut() throws IOException {
        Files.createDirectories(checkpoints());
        Files.createDirectories(current());
    }

    /** Returns the directory for the checkpoint. */
    public Path checkpoints() {
        return group.resolve("sm");
    }

    private Path current() {
        return group.resolve("current");
    }

    /**
     * Writes the metadata file and syncs the directories. Without this file, Ratis would clear them.
     *
     * @param term the checkpoint's term; the first leader's term will be higher
     */
    public void finish(long term) throws IOException {
        VoteFile.in(current()).write(term, "");
        CheckpointFiles.sync(group);
        CheckpointFiles.sync(raftDirectory);
    }
}
