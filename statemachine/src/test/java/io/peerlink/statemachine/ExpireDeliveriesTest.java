package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.advance;
import static io.peerlink.statemachine.Commands.expire;
import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.StateView.InboxRange;
import io.peerlink.statemachine.StateView.RecipientState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a recipient can expire the messages that it skipped, before a tick does. */
@ExtendWith(ScenarioExtension.class)
final class ExpireDeliveriesTest {
    private final Scenario scenario;

    ExpireDeliveriesTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    @BeforeEach
    void sendFour() {
        for (String body : new String[] {"1", "2", "3", "4"}) {
            scenario.execute("alice", send("bob", body, Scenario.TTL_MS));
        }
    }

    @Test
    void skippedMessagesStayExpiredWhenTheCursorPassesThem() {
        ApplyResult result = scenario.apply(scenario.next("bob", expire(2, 3)));
        assertThat(result.effects()).contains(new Effect.MessagesEnded("bob"));
        assertThat(scenario.view().endedInInbox("bob", 1, 4)).containsExactly(new InboxRange(2, 3));

        scenario.confirmAll("bob");
        scenario.tickAfter(Scenario.TTL_MS + 1);

        assertThat(scenario.receipts("alice"))
                .containsExactly(
                        "EXPIRED bob alice~bob 2..3", "DELIVERED bob alice~bob 1..1", "DELIVERED bob alice~bob 4..4");
    }

    @Test
    void confirmedAndEndedMessagesAreNotAffected() {
        scenario.apply(advance("bob", 1));

        scenario.execute("bob", expire(1, 2), expire(2, 3));

        assertThat(scenario.state("alice", "alice~bob", 1, "bob")).isEqualTo(RecipientState.DELIVERED);
        assertThat(scenario.receipts("alice"))
                .containsExactly(
                        "DELIVERED bob alice~bob 1..1", "EXPIRED bob alice~bob 2..2", "EXPIRED bob alice~bob 3..3");
    }

    @Test
    void aRangeBeyondTheHeadIsRefused() {
        assertThat(scenario.executeOne("bob", expire(4, 5))).isEqualTo(Scenario.refused(Rejection.CURSOR_BEYOND_HEAD));
        assertThat(scenario.bodies("bob")).hasSize(4);
    }
}
