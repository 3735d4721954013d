package io.peerlink.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.peerlink.server.raft.FatalFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DurableVoteTest {
    private static final RaftStorageMetadata VOTE = RaftStorageMetadata.valueOf(7, RaftPeerId.valueOf("n2~5f3a09c1"));

    private final List<FatalFault> faults = new ArrayList<>();
    private StoredData stored;
    private VoteFile file;
    private DurableVote vote;

    @BeforeEach
    void format(@TempDir Path group) throws IOException {
        stored = new StoredData(group, RaftConfigBackup.in(group));
        stored.formatIfEmpty();
        file = VoteFile.in(stored.log().directory());
        vote = new DurableVote(file, (fault, reason, cause) -> faults.add(fault));
    }

    @Test
    void aFailedWriteHaltsAndKeepsThePreviousVote() throws IOException {
        vote.persist(VOTE);
        Files.createDirectory(file.path().resolveSibling("raft-meta.tmp"));
        assertThatIOException().isThrownBy(() -> vote.persist(RaftStorageMetadata.valueOf(8, null)));
        assertThat(faults).containsExactly(FatalFault.LOG_NOT_WRITTEN);
        assertThat(file.read()).contains(VOTE);
        assertThat(vote.getMetadata()).isEqualTo(VOTE);
    }

    /** Ratis interrupts a follower's thread when the role changes. */
    @Test
    void anInterruptIsNoFault() throws IOException {
        Thread.currentThread().interrupt();
        vote.persist(VOTE);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(faults).isEmpty();
        assertThat(file.read()).contains(VOTE);
    }

    @Test
    void neitherAStartNorARepairChangesAnIntactVote() throws IOException {
        vote.persist(VOTE);
        stored.formatIfEmpty();
        assertThat(new VoteRepair(stored).repair(20)).isFalse();
        assertThat(file.read()).contains(VOTE);
    }

    @Test
    void aRepairContinuesAboveTheHighestTerm() throws IOException {
        Files.write(file.path(), new byte[0]);
        assertThat(new VoteRepair(stored).repair(20)).isTrue();
        assertThat(file.read()).contains(RaftStorageMetadata.valueOf(21, null));
    }
}
