package io.peerlink.statemachine;

import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A sender that never confirms its receipts. */
@ExtendWith(ScenarioExtension.class)
final class UnreadReceiptsTest {
    private static final long RETENTION_MS = 100_000;

    private final Scenario scenario;

    UnreadReceiptsTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    @Test
    void receiptsDoNotCountTowardsTheInboxLimit() {
        deliverToBob(3);

        assertThat(scenario.executeOne("bob", limitedToOne())).isInstanceOf(RequestResult.Sent.class);
        assertThat(scenario.executeOne("bob", limitedToOne())).isEqualTo(refused(Rejection.INBOX_FULL));
    }

    @Test
    void receiptsCountAndNeverExpireInTheReleasedFormat() {
        scenario.format = Formats.BASELINE;
        deliverToBob(1);
        tickAfter(2 * RETENTION_MS);

        assertThat(scenario.executeOne("bob", limitedToOne())).isEqualTo(refused(Rejection.INBOX_FULL));
    }

    @Test
    void eachReceiptExpiresAtItsOwnTime() {
        deliverToBob(1);
        scenario.timeMs += RETENTION_MS / 2;
        deliverToBob(1);

        tickAfter(RETENTION_MS / 2);
        assertThat(scenario.receipts("alice")).containsExactly("DELIVERED bob alice~bob 2..2");
        tickAfter(RETENTION_MS / 2);
        assertThat(scenario.receipts("alice")).isEmpty();

        deliverToBob(1);
        tickAfter(RETENTION_MS);
        assertThat(scenario.receipts("alice")).isEmpty();
    }

    @Test
    void aLongBacklogExpiresInOneTick() {
        deliverToBob(450);

        tickAfter(RETENTION_MS);

        assertThat(scenario.inbox("alice")).isEmpty();
    }

    @Test
    void expiryNeverConfirmsAMessage() {
        deliverToBob(1);
        scenario.execute("bob", Commands.send("alice", "waits", 10 * RETENTION_MS));
        deliverToBob(1);

        tickAfter(2 * RETENTION_MS);
        assertThat(scenario.bodies("alice")).containsExactly("waits");
        assertThat(scenario.state("bob", "alice~bob", 2, "alice")).isEqualTo(StateView.RecipientState.SENT);
        assertThat(scenario.receipts("alice")).containsExactly("DELIVERED bob alice~bob 3..3");

        tickAfter(10 * RETENTION_MS);
        assertThat(scenario.inbox("alice")).isEmpty();
        assertThat(scenario.receipts("bob")).containsExactly("EXPIRED alice alice~bob 2..2");
    }

    private void deliverToBob(int messages) {
        for (int i = 0; i < messages; i++) {
            scenario.execute("alice", Commands.send("bob", "hello", RETENTION_MS));
            scenario.confirmAll("bob");
        }
    }

    private static Request limitedToOne() {
        return Commands.limited(Commands.send("alice", "hello", RETENTION_MS), 1, 0);
    }

    private void tickAfter(long ms) {
        scenario.timeMs += ms;
        Command.Builder tick = Commands.tick(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, 3_000).toBuilder();
        tick.getTickBuilder().setReceiptRetentionMs(RETENTION_MS);
        scenario.apply(tick.build());
    }
}
