package io.peerlink.server.raft.storage;

import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import java.io.IOException;
import org.apache.ratis.server.impl.VoteStorage;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Stores the term and the vote for Ratis, and halts the router if that fails. Ratis' own writer renames an incomplete file over the
 * previous one, does not sync the directory, and continues in a term that it has not stored. Thread-safe.
 */
// Ratis workaround: lost-vote
public final class DurableVote implements RaftStorageMetadataFile {
    private final VoteFile file;
    private final Halt halt;
    private RaftStorageMetadata stored;

    DurableVote(VoteFile file, Halt halt) {
        this.file = file;
        this.halt = halt;
        this.stored = file.read().orElseThrow();
    }

    /** Call it after Ratis has opened the storage, and before the division starts. */
    public static void install(RaftStorage storage, Halt halt) {
        VoteStorage.set(
                storage,
                new DurableVote(
                        VoteFile.in(storage.getStorageDir().getCurrentDir().toPath()), halt));
    }

    @Override
    public synchronized RaftStorageMetadata getMetadata() {
        return stored;
    }

    /** Ratis holds the division's lock during this call, and requests or grants a vote only after it has returned. */
    @Override
    public synchronized void persist(RaftStorageMetadata next) throws IOException {
        if (next.equals(stored)) {
            return;
        }
        try {
            file.write(next.getTerm(), next.getVotedFor().toString());
            stored = next;
        } catch (IOException e) {
            halt.halt(FatalFault.LOG_NOT_WRITTEN, "the vote cannot be written to " + file.path() + ": " + e, e);
            throw e;
        }
    }
}
