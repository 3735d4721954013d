package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** alice sends with a credential that sees only receipts. */
@ExtendWith(ScenarioExtension.class)
final class ReceiptCursorTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    ReceiptCursorTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
    }

    /** Sends a message to carol, who confirms it. Then reads and acknowledges alice's receipts, and returns their number. */
    private int receiptsAfterASend() {
        scenario.execute("alice", Commands.send("carol", "news", TTL_MS));
        scenario.confirmAll("carol");
        StateView.InboxPage page = scenario.view().readInbox("alice", 0, StateView.InboxFilter.RECEIPTS, 100, 1_000);
        scenario.apply(Commands.advanceReceipts("alice", page.upToSequence()));
        return page.deliveries();
    }

    @Test
    void theNoticeOfAnErasureWaitsWithoutRepeatingLaterReceipts() {
        scenario.execute("alice", Commands.send("bob", "news", TTL_MS));
        scenario.confirmAll("bob");
        scenario.tickAfter(Scenario.RETENTION_MS);
        scenario.apply(OutboxCommands.eraseSelf("bob"));
        scenario.drain();

        assertThat(List.of(receiptsAfterASend(), receiptsAfterASend(), receiptsAfterASend()))
                .containsExactly(2, 1, 1);
        assertThat(scenario.notices("alice")).hasSize(1);
    }

    @Test
    void aPendingMessageWaitsWithoutRepeatingLaterReceipts() {
        scenario.execute("bob", Commands.send("alice", "stop", TTL_MS));

        assertThat(List.of(receiptsAfterASend(), receiptsAfterASend())).containsExactly(1, 1);
        assertThat(scenario.bodies("alice")).containsExactly("stop");
        assertThat(scenario.state("bob", "alice~bob", 1, "alice")).isEqualTo(StateView.RecipientState.SENT);
    }
}
