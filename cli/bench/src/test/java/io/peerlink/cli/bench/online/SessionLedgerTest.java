package io.peerlink.cli.bench.online;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SessionLedgerTest {
    private static final long MS = 1_000_000;

    private final SessionLedger ledger = new SessionLedger(2);

    @Test
    void aUserIsDisplacedOnceAndOnlyAfterTheFaultBegan() {
        ledger.attached(0, "a", 0);
        ledger.attached(1, "a", 0);
        ledger.disconnected(1, 0);
        ledger.attached(1, "b", 5_000 * MS);
        ledger.beginFault();
        for (long ms : new long[] {6_000, 6_500, 8_000}) {
            ledger.disconnected(0, ms * MS);
            ledger.attached(0, "b", (ms + 300) * MS);
        }
        assertThat(ledger.disconnections()).isEqualTo(4);
        assertThat(ledger.displacement()).isEqualTo(new SessionLedger.Displacement(1, 300, 2));
        assertThat(ledger.shareOf("a")).isEqualTo(new SessionLedger.Share(1, 1, 0));
        assertThat(ledger.shareOf("b")).isEqualTo(new SessionLedger.Share(1, 0, 2));
    }

    @Test
    void usersWithoutASessionOrOnARemovedRouterAreAbsent() {
        ledger.attached(0, "a", 0);
        ledger.beginFault();
        assertThat(ledger.isDisplaced(1)).isTrue();
        assertThat(ledger.absentFrom(List.of("a", "b"))).containsExactly(1);
        assertThat(ledger.absentFrom(List.of("b"))).containsExactly(0, 1);
    }
}
