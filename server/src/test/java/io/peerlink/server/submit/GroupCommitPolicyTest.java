package io.peerlink.server.submit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GroupCommitPolicyTest {
    private final GroupCommitPolicy policy = new GroupCommitPolicy();

    @Test
    void manySendersSplitIntoTwoHalves() {
        policy.onSubmitted(1);
        policy.onSubmitted(63);
        assertThat(policy.targetSenders()).isEqualTo(32);

        policy.onSubmitted(32);
        policy.onSubmitted(32);
        assertThat(policy.targetSenders()).isEqualTo(32);
    }

    @Test
    void doesNotWaitWithFewSenders() {
        policy.onSubmitted(7);
        policy.onSubmitted(8);
        assertThat(policy.targetSenders()).isZero();
    }

    @Test
    void waitEqualsLastCommitLatencyUpToCap() {
        assertThat(policy.waitNanos()).isZero();
        policy.onApplied(2_000_000);
        assertThat(policy.waitNanos()).isEqualTo(2_000_000);
        policy.onApplied(300_000_000);
        assertThat(policy.waitNanos()).isEqualTo(GroupCommitPolicy.WAIT_NANOS_MAX);
    }
}
