package io.peerlink.server.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DeferredAppendPolicyTest {
    private final DeferredAppendPolicy policy = new DeferredAppendPolicy();

    @Test
    void firstEntryIsNeverDeferred() {
        assertThat(policy.mayWait(-1, 1)).isFalse();
    }

    @Test
    void smallEntriesAreDeferredUntilTimeOrCountLimit() {
        policy.sent(7, 10, 2_000);

        assertThat(policy.mayWait(6 + DeferredAppendPolicy.WAIT_NANOS_MAX, DeferredAppendPolicy.ENTRIES_MAX - 1))
                .isTrue();
        assertThat(policy.mayWait(7 + DeferredAppendPolicy.WAIT_NANOS_MAX, 1)).isFalse();
        assertThat(policy.mayWait(7, DeferredAppendPolicy.ENTRIES_MAX)).isFalse();
    }

    @Test
    void largeEntriesAreSentAtByteLimit() {
        policy.sent(0, 4, (int) DeferredAppendPolicy.BYTES_MAX);

        assertThat(policy.mayWait(0, 3)).isTrue();
        assertThat(policy.mayWait(0, 4)).isFalse();
    }
}
