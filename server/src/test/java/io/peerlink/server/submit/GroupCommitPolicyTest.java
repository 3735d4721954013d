package io.peerlink.server.submit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GroupCommitPolicyTest {
    private final GroupCommitPolicy company = new GroupCommitPolicy();

    @Test
    void manyTravelInHalves() {
        company.left(1);
        company.left(63);
        assertThat(company.wanted()).isEqualTo(32);

        company.left(32);
        company.left(32);
        assertThat(company.wanted()).isEqualTo(32);
    }

    @Test
    void aFewDoNotWaitForEachOther() {
        company.left(7);
        company.left(8);
        assertThat(company.wanted()).isZero();
    }

    @Test
    void itWaitsNoLongerThanTheLastEntryTookAndNotLongAfterAStall() {
        assertThat(company.waitNanos()).isZero();
        company.arrived(2_000_000);
        assertThat(company.waitNanos()).isEqualTo(2_000_000);
        company.arrived(300_000_000);
        assertThat(company.waitNanos()).isEqualTo(GroupCommitPolicy.WAIT_NANOS_MAX);
    }
}
