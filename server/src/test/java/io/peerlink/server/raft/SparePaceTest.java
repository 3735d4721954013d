package io.peerlink.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SparePaceTest {
    private final SparePace pace = new SparePace();

    @Test
    void theFirstEntryLeavesAtOnceWhereverTheClockBegins() {
        assertThat(pace.mayWait(-1, 1)).isFalse();
    }

    @Test
    void smallEntriesWaitUntilTheTimeIsUpOrTheyAreMany() {
        pace.sent(7, 10, 2_000);

        assertThat(pace.mayWait(6 + SparePace.WAIT_NANOS_MAX, SparePace.ENTRIES_MAX - 1))
                .isTrue();
        assertThat(pace.mayWait(7 + SparePace.WAIT_NANOS_MAX, 1)).isFalse();
        assertThat(pace.mayWait(7, SparePace.ENTRIES_MAX)).isFalse();
    }

    @Test
    void largeOnesLeaveWhenTheyFillARequest() {
        pace.sent(0, 4, (int) SparePace.BYTES_MAX);

        assertThat(pace.mayWait(0, 3)).isTrue();
        assertThat(pace.mayWait(0, 4)).isFalse();
    }
}
