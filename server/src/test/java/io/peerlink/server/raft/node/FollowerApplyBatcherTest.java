package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class FollowerApplyBatcherTest {
    private static final long SECOND = 1_000_000_000;

    private final FollowerApplyBatcher runs = new FollowerApplyBatcher();

    /** Returns the entries from 8 to 14 that start a batch, when the commit index is always two entries ahead. */
    private Set<Long> beginnings(boolean follower) {
        Set<Long> looked = new TreeSet<>();
        LongStream.rangeClosed(8, 14)
                .forEach(index -> runs.await(index, () -> follower, () -> {
                    looked.add(index);
                    return index + 2;
                }));
        return looked;
    }

    @Test
    void aRunEndsHoweverSteadilyEntriesCome() {
        assertThat(beginnings(true)).containsExactly(8L, 11L, 14L);
    }

    @Test
    void aLeaderWaitsForNoRun() {
        assertThat(beginnings(false)).isEmpty();
    }

    private long waitAfter(double busy) {
        runs.nextWait(0);
        runs.applied((long) (busy * SECOND));
        return runs.nextWait(SECOND);
    }

    @Test
    void whatWaitsIsAppliedInTenMillisecondsHoweverBusyTheRouterIs() {
        for (double busy : new double[] {0.2, 0.5, 1}) {
            assertThat(waitAfter(busy) * busy)
                    .isBetween(0.99 * FollowerApplyBatcher.BACKLOG_NANOS, 1.01 * FollowerApplyBatcher.BACKLOG_NANOS);
        }
    }

    @Test
    void aRouterWithLittleToDoWaitsNoLongerThanTheMost() {
        assertThat(waitAfter(0)).isEqualTo(FollowerApplyBatcher.WAIT_NANOS_MAX);
        assertThat(waitAfter(0.05)).isEqualTo(FollowerApplyBatcher.WAIT_NANOS_MAX);
    }
}
