package io.peerlink.server.raft.storage;

import io.peerlink.statemachine.LogPosition;
import java.io.IOException;
import java.util.concurrent.atomic.LongAccumulator;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/**
 * Replaces a stopped router's lost vote. The router must not vote again in a term in which it may have voted, or follow a leader of such
 * a term. It therefore continues in a term above those of all routers, as if it had received a message from that term.
 */
public final class VoteRepair {
    private final StoredData stored;
    private final VoteFile vote;

    public VoteRepair(StoredData stored) {
        this.stored = stored;
        this.vote = VoteFile.in(stored.log().directory());
    }

    /** Returns the highest term in this router's vote, log and checkpoints. */
    public long highestTerm() {
        LogPosition checkpoint = stored.checkpointPosition();
        LongAccumulator highest = new LongAccumulator(Math::max, Math.max(0, checkpoint.term()));
        vote.read().map(RaftStorageMetadata::getTerm).ifPresent(highest::accumulate);
        stored.log().read(checkpoint.index(), entry -> {
            highest.accumulate(entry.getTerm());
            return true;
        });
        return highest.get();
    }

    /**
     * Writes a new vote file, unless the existing one is intact.
     *
     * @param clusterTerm the highest term of any router
     * @return true if it wrote the file
     * @throws IllegalArgumentException if this router has stored a higher term
     */
    public boolean repair(long clusterTerm) throws IOException {
        if (!stored.exists()) {
            throw new IOException("there is no log in " + stored.log().directory() + "; check data-dir and cluster-id");
        }
        stored.refuseInUse();
        if (vote.read().isPresent()) {
            return false;
        }
        long own = highestTerm();
        if (clusterTerm < own) {
            throw new IllegalArgumentException("this router has stored term " + own + ", so " + clusterTerm
                    + " is not the highest term of all routers");
        }
        vote.write(clusterTerm + 1, "");
        return true;
    }
}
