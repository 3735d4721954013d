package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.store.StoreOperations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Counts the RocksDB calls of messages that do not share their rows. */
@ExtendWith(ScenarioExtension.class)
final class LoneMessageCostTest {
    private static final long LONG = 1_000_000_000;

    @Test
    void sendsAndConfirmationsOpenNoIterator(Scenario scenario) {
        scenario.peers("alice", "bob", "carol");
        // The first confirmation of a peer counts its incarnations.
        exchange(scenario, "alice", "bob");
        exchange(scenario, "alice", "carol");
        long before = scenario.machine.storeOperations().seeks();

        exchange(scenario, "bob", "carol");

        assertThat(scenario.machine.storeOperations().seeks()).isEqualTo(before);
    }

    @Test
    void inboxOfSeveralEntriesIsReadFromMemory(Scenario scenario) {
        scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", send("bob", "one", LONG));
        scenario.execute("carol", send("bob", "two", LONG));
        scenario.execute("alice", send("carol", "three", LONG));
        StoreOperations before = scenario.machine.storeOperations();

        assertThat(scenario.view().continueInboxFromMemory("bob", 0, InboxFilter.ALL, 10, 1_000))
                .hasValueSatisfying(page -> assertThat(page.deliveries()).isEqualTo(2));
        assertThat(scenario.machine.storeOperations()).isEqualTo(before);
    }

    /** Sends more messages than an incarnation keeps inline, settles them late, and confirms them and their receipts together. */
    private static void exchange(Scenario scenario, String sender, String recipient) {
        for (int i = 0; i < 30; i++) {
            var command = scenario.next(sender, send(recipient, "hello", LONG)).toBuilder();
            var requests = command.getSessionRequestsBuilder();
            requests.setLowestUnsettled(Math.max(1, requests.getFirstSequence() - 12));
            scenario.apply(command.build());
        }
        scenario.confirmAll(recipient);
        scenario.confirmAll(sender);
    }
}
