package io.peerlink.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.replication.FollowerPositions;
import io.peerlink.server.raft.storage.LogRetention.Indexes;
import io.peerlink.server.raft.storage.LogRetention.Segment;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LogRetentionTest {
    private static final long MIB = 1 << 20;
    private static final long UNLIMITED = 1L << 40;
    private static final long NO_FOLLOWER = Long.MAX_VALUE;
    /** Entries 0 to 99 in ten segments of 2 MiB. */
    private static final List<Segment> LOG = LongStream.range(0, 10)
            .mapToObj(i -> new Segment(10 * i + 9, 2 * MIB))
            .toList();

    private static long purge(LogRetention retention, long checkpoint, long needed, long reclaimable) {
        return retention.purgeIndex(LOG, new Indexes(105, checkpoint, needed, reclaimable));
    }

    @Test
    void keepsTheConfiguredNumberOfEntries() {
        assertThat(purge(new LogRetention(50, UNLIMITED, UNLIMITED, UNLIMITED), 100, NO_FOLLOWER, 0))
                .isEqualTo(49);
    }

    @Test
    void capsRetainedEntriesInBytes() {
        assertThat(purge(new LogRetention(UNLIMITED, 6 * MIB, UNLIMITED, UNLIMITED), 100, NO_FOLLOWER, 0))
                .isEqualTo(69);
    }

    @Test
    void keepsTheLastEntryOfTheCheckpointAndAllAfterIt() {
        assertThat(purge(new LogRetention(0, 0, UNLIMITED, UNLIMITED), 29, NO_FOLLOWER, 100))
                .isEqualTo(19);
    }

    @Test
    void keepsWhatAFollowerNeedsToCatchUp() {
        assertThat(purge(new LogRetention(0, 0, UNLIMITED, 16 * MIB), 100, 25, 0))
                .isEqualTo(19);
    }

    @Test
    void keepsNothingForAFollowerBeyondTheCaps() {
        assertThat(purge(new LogRetention(0, 0, UNLIMITED, 15 * MIB), 100, 25, 0))
                .isEqualTo(99);
        assertThat(purge(new LogRetention(0, 0, 79, UNLIMITED), 100, 25, 0)).isEqualTo(99);
    }

    @Test
    void reclaimsEntriesCommittedByAllMembers() {
        LogRetention retention = new LogRetention(UNLIMITED, UNLIMITED, UNLIMITED, UNLIMITED);

        assertThat(purge(retention, 100, NO_FOLLOWER, 0)).isEqualTo(-1);
        assertThat(purge(retention, 100, NO_FOLLOWER, 35)).isEqualTo(29);
        assertThat(purge(retention, 100, NO_FOLLOWER, 100)).as("4 MiB stay").isEqualTo(79);
    }

    @Test
    void onlyFollowersThatCanContinueWithTheLogRetainIt() {
        FollowerPositions positions = new FollowerPositions();
        positions.add("silent", OptionalLong::empty);
        positions.add("behind the log", () -> OptionalLong.of(5));
        positions.add("catching up", () -> OptionalLong.of(25));
        positions.add("current", () -> OptionalLong.of(105));

        assertThat(positions.lowest(20)).isEqualTo(25);
    }
}
