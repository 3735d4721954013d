package io.peerlink.cli.bench.online;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MessageLedgerTest {
    private final MessageLedger ledger = new MessageLedger();

    @Test
    void anAcknowledgedMessageIsLostUntilItsRecipientHasIt() {
        int message = ledger.scheduled(0, 1, 0, true);
        ledger.acknowledged(message);
        assertThat(ledger.counts().lost()).isOne();
        assertThat(ledger.counts().good()).isFalse();
        assertThat(ledger.isSettled()).isFalse();
        ledger.received(1, message, 1);
        assertThat(ledger.counts().good()).isTrue();
        assertThat(ledger.isSettled()).isTrue();
    }

    @Test
    void aDeliveryMayPrecedeTheAcknowledgement() {
        int message = ledger.scheduled(0, 1, 0, true);
        ledger.received(1, message, 1);
        assertThat(ledger.isSettled()).isFalse();
        ledger.acknowledged(message);
        assertThat(ledger.isSettled()).isTrue();
        assertThat(ledger.counts().good()).isTrue();
    }

    @Test
    void countsExtraDeliveriesAndReorderingWithinAPair() {
        int other = ledger.scheduled(2, 1, 0, true);
        int first = ledger.scheduled(0, 1, 0, true);
        int second = ledger.scheduled(0, 1, 0, true);
        ledger.received(2, first, 1);
        List.of(second, first, first, other).forEach(message -> ledger.received(1, message, 1));
        assertThat(ledger.counts().delivered()).isEqualTo(3);
        assertThat(ledger.counts().doubled()).isEqualTo(2);
        assertThat(ledger.counts().outOfOrder()).isOne();
    }

    @Test
    void aFailedSendSettlesButFailsTheRun() {
        ledger.scheduled(0, 1, 0, true);
        ledger.failed();
        assertThat(ledger.isSettled()).isTrue();
        assertThat(ledger.counts().errors()).isOne();
        assertThat(ledger.counts().good()).isFalse();
    }

    @Test
    void splitsDelaysByTheFaultAndByBothUsers() {
        ledger.received(1, ledger.scheduled(0, 1, 0, false), 900_000);
        ledger.received(2, ledger.scheduled(0, 2, 1_000, true), 6_000);
        int inFlight = ledger.scheduled(0, 1, 10_000, true);
        ledger.beginFault();
        ledger.received(1, inFlight, 30_000);
        ledger.received(2, ledger.scheduled(0, 2, 20_000, true), 320_000);
        ledger.received(0, ledger.scheduled(2, 0, 20_000, true), 420_000);

        MessageLedger.Delays delays = ledger.delays(user -> user == 2);
        assertThat(delays.noFault().getMaxValue()).isEqualTo(5);
        assertThat(delays.surviving().getMaxValue()).isEqualTo(20);
        assertThat(delays.displaced().getMinValue()).isEqualTo(300);
        assertThat(delays.displaced().getMaxValue()).isEqualTo(400);
        assertThat(delays.fault().getTotalCount()).isEqualTo(3);
    }

    @Test
    void aGroupMessageIsDeliveredWhenEveryOtherMemberHasIt() {
        MessageLedger group = new MessageLedger();
        int message = group.scheduled(11, 10, 3, 0, true);
        group.acknowledged(message);
        group.received(10, message, 1);
        assertThat(group.counts().lost()).isOne();

        List.of(9, 10, 11, 13, 12).forEach(user -> group.received(user, message, 2));
        assertThat(group.counts()).isEqualTo(new MessageLedger.Counts(1, 1, 1, 0, 4, 0));
    }
}
