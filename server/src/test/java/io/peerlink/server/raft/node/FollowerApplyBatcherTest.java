package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class FollowerApplyBatcherTest {
    private static final long SECOND = 1_000_000_000;

    private final FollowerApplyBatcher batcher = new FollowerApplyBatcher();

    /** Returns the entries from 8 to 14 that start a batch, when the commit index is always two entries ahead. */
    private Set<Long> batchStarts(boolean follower) {
        Set<Long> starts = new TreeSet<>();
        LongStream.rangeClosed(8, 14)
                .forEach(index -> batcher.await(index, () -> follower, () -> {
                    starts.add(index);
                    return index + 2;
                }));
        return starts;
    }

    @Test
    void batchEndsEvenUnderSteadyLoad() {
        assertThat(batchStarts(true)).containsExactly(8L, 11L, 14L);
    }

    @Test
    void leaderAppliesWithoutDelay() {
        assertThat(batchStarts(false)).isEmpty();
    }

    private long waitAfter(double busy) {
        batcher.nextWait(0);
        batcher.applied((long) (busy * SECOND));
        return batcher.nextWait(SECOND);
    }

    @Test
    void delayKeepsBacklogAtTenMillisecondsOfWork() {
        for (double busy : new double[] {0.2, 0.5, 1}) {
            assertThat(waitAfter(busy) * busy)
                    .isBetween(0.99 * FollowerApplyBatcher.BACKLOG_NANOS, 1.01 * FollowerApplyBatcher.BACKLOG_NANOS);
        }
    }

    @Test
    void delayIsCappedOnIdleRouter() {
        assertThat(waitAfter(0)).isEqualTo(FollowerApplyBatcher.WAIT_NANOS_MAX);
        assertThat(waitAfter(0.05)).isEqualTo(FollowerApplyBatcher.WAIT_NANOS_MAX);
    }
}
