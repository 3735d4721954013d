package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.advance;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Scenario.TTL_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.StateView.Backlog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the total backlog of all inboxes. */
@ExtendWith(ScenarioExtension.class)
final class BacklogTest {
    private static final int ALL = 100;

    private final Scenario scenario;

    BacklogTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
    }

    private Backlog afterTick(int peersMax) {
        scenario.tick();
        return scenario.view().backlog(peersMax);
    }

    @Test
    void countsUnconfirmedMessagesAndReceipts() {
        assertThat(afterTick(ALL)).isEqualTo(new Backlog(0, 0, true));

        scenario.execute("alice", send("bob", "1", TTL_MS), send("bob", "2", TTL_MS), send("carol", "3", TTL_MS));
        assertThat(afterTick(ALL)).isEqualTo(new Backlog(3, 2, true));

        scenario.apply(advance("bob", 2));
        assertThat(afterTick(ALL)).as("carol's message and alice's receipt").isEqualTo(new Backlog(2, 2, true));
    }

    @Test
    void stopsAtThePeerLimit() {
        scenario.execute("alice", send("bob", "1", TTL_MS), send("carol", "2", TTL_MS));

        assertThat(afterTick(2)).isEqualTo(new Backlog(1, 1, false));
    }

    @Test
    void reportsStoreUsage() {
        scenario.execute("alice", send("bob", "1", TTL_MS));
        scenario.tick();

        assertThat(scenario.machine.storeUsage().rows()).isPositive();
        assertThat(scenario.machine.storeUsage().memtableBytes()).isPositive();
    }
}
