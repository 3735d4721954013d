package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.StateView.RecipientState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A message sent without receipts has a status, but no receipt covers it. */
@ExtendWith(ScenarioExtension.class)
final class NoReceiptsTest {
    private static final long TTL_MS = 60_000;

    private final Scenario scenario;

    NoReceiptsTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", Commands.createGroup("team"));
        scenario.execute("bob", Commands.joinGroup("team"));
        scenario.execute("carol", Commands.joinGroup("team"));
    }

    @Test
    void receiptsSkipMessagesSentWithoutReceipts() {
        scenario.execute("alice", send("bob"), send("bob"), quiet("bob"), send("bob"), quiet("bob"));

        scenario.confirmAll("bob");
        assertThat(scenario.state("alice", "alice~bob", 5, "bob")).isEqualTo(RecipientState.DELIVERED);
        scenario.execute("bob", Commands.markRead("alice~bob", 0));

        assertThat(scenario.state("alice", "alice~bob", 3, "bob")).isEqualTo(RecipientState.READ);
        assertThat(scenario.receipts("alice"))
                .containsExactly(
                        "DELIVERED bob alice~bob 1..2",
                        "DELIVERED bob alice~bob 4..4",
                        "READ bob alice~bob 1..2",
                        "READ bob alice~bob 4..4");
    }

    @Test
    void expiryByATickHonoursNoReceipts() {
        scenario.execute("alice", send("bob"), quiet("bob"), send("bob"));

        scenario.tickAfter(TTL_MS);

        assertThat(scenario.state("alice", "alice~bob", 2, "bob")).isEqualTo(RecipientState.EXPIRED);
        assertThat(scenario.receipts("alice"))
                .containsExactly("EXPIRED bob alice~bob 1..1", "EXPIRED bob alice~bob 3..3");
    }

    @Test
    void expiryByTheRecipientHonoursNoReceipts() {
        scenario.execute("alice", quiet("bob"), send("bob"));

        scenario.execute("bob", Commands.expire(1, 2));

        assertThat(scenario.state("alice", "alice~bob", 1, "bob")).isEqualTo(RecipientState.EXPIRED);
        assertThat(scenario.receipts("alice")).containsExactly("EXPIRED bob alice~bob 2..2");
    }

    @Test
    void leavingHonoursNoReceipts() {
        scenario.execute("alice", send("team"), quiet("team"), send("team"));

        scenario.execute("bob", Commands.leaveGroup("team"));

        assertThat(scenario.state("alice", "team", 2, "bob")).isEqualTo(RecipientState.LEFT);
        assertThat(scenario.receipts("alice")).containsExactly("LEFT bob team 1..1", "LEFT bob team 3..3");
    }

    @Test
    void otherSendersAreUnaffected() {
        scenario.execute("carol", send("team"));
        scenario.execute("alice", quiet("team"), quiet("team"));
        scenario.execute("carol", send("team"));

        // The cursor stops inside alice's span first.
        scenario.one(Commands.advance("bob", 2));
        scenario.confirmAll("bob");
        scenario.execute("bob", Commands.markRead("team", 0));

        assertThat(scenario.receipts("alice")).isEmpty();
        assertThat(scenario.receipts("carol"))
                .containsExactly("DELIVERED bob team 1..1", "DELIVERED bob team 4..4", "READ bob team 1..4");
    }

    private static Request send(String to) {
        return Commands.send(to, "hello", TTL_MS);
    }

    private static Request quiet(String to) {
        Request.Builder request = send(to).toBuilder();
        request.getSendMessageBuilder().setNoReceipts(true);
        return request.build();
    }
}
