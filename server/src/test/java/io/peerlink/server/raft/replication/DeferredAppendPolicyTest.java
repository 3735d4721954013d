package io.peerlink.server.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DeferredAppendPolicyTest {
    private final DeferredAppendPolicy pace = new DeferredAppendPolicy();

    @Test
    void theFirstEntryLeavesAtOnceWhereverTheClockBegins() {
        assertThat(pace.mayWait(-1, 1)).isFalse();
    }

    @Test
    void smallEntriesWaitUntilTheTimeIsUpOrTheyAreMany() {
        pace.sent(7, 10, 2_000);

        assertThat(pace.mayWait(6 + DeferredAppendPolicy.WAIT_NANOS_MAX, DeferredAppendPolicy.ENTRIES_MAX - 1))
                .isTrue();
        assertThat(pace.mayWait(7 + DeferredAppendPolicy.WAIT_NANOS_MAX, 1)).isFalse();
        assertThat(pace.mayWait(7, DeferredAppendPolicy.ENTRIES_MAX)).isFalse();
    }

    @Test
    void largeOnesLeaveWhenTheyFillARequest() {
        pace.sent(0, 4, (int) DeferredAppendPolicy.BYTES_MAX);

        assertThat(pace.mayWait(0, 3)).isTrue();
        assertThat(pace.mayWait(0, 4)).isFalse();
    }
}
