package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ScenarioExtension.class)
final class InboxShareTest {
    private final Scenario scenario;

    InboxShareTest(Scenario scenario) {
        this.scenario = scenario;
    }

    @Test
    void eachFloodingSenderLeavesRoomForTheNext() {
        scenario.peers("bob", "flood1", "flood2", "alice");

        assertThat(accepted("flood1", "bob", 500)).isEqualTo(75);
        assertThat(accepted("flood2", "bob", 500)).isEqualTo(13);
        assertThat(accepted("flood1", "bob", 1)).isZero();
        assertThat(accepted("alice", "bob", 3)).isEqualTo(3);

        scenario.confirmAll("bob");
        assertThat(scenario.rows()).containsEntry(ColumnFamily.INBOX_SHARES, 0);
        assertThat(accepted("flood1", "bob", 500)).isEqualTo(75);
    }

    @Test
    void groupMessagesCannotLockOutDirectOnes() {
        scenario.peers("bob", "flood", "alice");
        scenario.execute("flood", Commands.createGroup("team"));
        scenario.execute("bob", Commands.joinGroup("team"));

        assertThat(accepted("flood", "team", 500)).isEqualTo(500);
        assertThat(accepted("alice", "bob", 3)).isEqualTo(3);
    }

    /** Sends in one request, with a limit of 100. */
    private long accepted(String sender, String to, int count) {
        Request request = Commands.limited(
                Commands.joined(Collections.nCopies(count, Commands.send(to, "m", 1_000_000)))
                        .orElseThrow(),
                100,
                0);
        return scenario.execute(sender, request).stream()
                .filter(Outcome.RequestResult.Sent.class::isInstance)
                .count();
    }
}
