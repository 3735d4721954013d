package io.peerlink.cli.bench.online;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StormLedgerTest {
    private static final long MS = 1_000_000;

    private final StormLedger ledger = new StormLedger(3, 1_000 * MS);

    @Test
    void addsUpEachUsersTimesOfflineFromTheStartOfTheStorm() {
        ledger.disconnected(0, 1_050 * MS);
        returns(0, 1_100);
        returns(1, 1_010);
        ledger.disconnected(0, 2_000 * MS);
        returns(0, 2_200);
        ledger.connecting(2);

        assertThat(ledger.figures(9_000 * MS)).isEqualTo(new StormLedger.Figures(3, 4, 300, 8_000, 0));
    }

    @Test
    void countsTheOtherUsersSeparately() {
        for (int user = 0; user < 3; user++) {
            returns(user, 1_100);
        }
        for (long ms : new long[] {2_000, 4_000}) {
            ledger.disconnected(3, ms * MS);
            returns(3, ms + 1_000);
        }

        assertThat(ledger.figures(9_000 * MS)).isEqualTo(new StormLedger.Figures(3, 3, 100, 100, 1));
    }

    private void returns(int user, long ms) {
        ledger.connecting(user);
        ledger.attached(user, ms * MS);
    }
}
