package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.markRead;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Scenario.TTL_MS;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.StateView.RecipientState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the receipts for expired messages and their neighbours. */
@ExtendWith(ScenarioExtension.class)
final class EndedMessagesTest {
    private final Scenario scenario;

    EndedMessagesTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    /** A sender that missed the EXPIRED receipt would otherwise treat the message as delivered and read. */
    @Test
    void noReceiptSpansAnExpiredMessage() {
        scenario.execute("alice", send("bob", "a", TTL_MS), send("bob", "b", 100), send("bob", "c", TTL_MS));
        scenario.tickAfter(200);
        scenario.confirmAll("bob");
        scenario.execute("bob", markRead("alice~bob", 0));

        assertThat(scenario.receipts("alice"))
                .containsExactly(
                        "EXPIRED bob alice~bob 2..2",
                        "DELIVERED bob alice~bob 1..1",
                        "DELIVERED bob alice~bob 3..3",
                        "READ bob alice~bob 1..1",
                        "READ bob alice~bob 3..3");
    }

    @Test
    void readMarkMayReferToAnExpiredMessage() {
        scenario.execute("alice", send("bob", "a", TTL_MS), send("bob", "b", 100));
        scenario.tickAfter(200);
        assertThat(scenario.executeOne("bob", markRead("alice~bob", 2)))
                .as("not confirmed")
                .isInstanceOf(RequestResult.Done.class);
        assertThat(scenario.state("alice", "alice~bob", 1, "bob")).isEqualTo(RecipientState.SENT);
        scenario.confirmAll("bob");

        assertThat(scenario.executeOne("bob", markRead("alice~bob", 2))).isInstanceOf(RequestResult.Done.class);

        assertThat(scenario.receipts("alice")).endsWith("READ bob alice~bob 1..1");
        assertThat(scenario.state("alice", "alice~bob", 2, "bob")).isEqualTo(RecipientState.EXPIRED);
        assertThat(scenario.executeOne("bob", markRead("alice~bob", 3))).isEqualTo(refused(Rejection.NOT_DELIVERED));
    }
}
