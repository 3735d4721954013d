package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.store.StoreOperations;
import io.peerlink.statemachine.store.TableWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

    @Test
    void aMessageInASlowConversationWritesTheseRows(Scenario scenario) {
        scenario.peers("alice", "bob", "carol");
        exchange(scenario, "alice", "bob");
        exchange(scenario, "alice", "carol");
        exchange(scenario, "bob", "carol");
        sendAndSettle(scenario, "carol");
        scenario.timeMs += 3_600_000;

        assertThat(rowsWritten(scenario, () -> {
                    sendAndSettle(scenario, "bob");
                    scenario.confirmAll("bob");
                    scenario.confirmAll("alice");
                }))
                .containsExactly(
                        "APPLIED +1 -0",
                        "INCARNATIONS +1 -0",
                        "CONVERSATIONS +1 -0",
                        "MESSAGES +1 -0",
                        "CURSORS +2 -0",
                        "DELIVERED_MARKS +1 -0",
                        "DUE +1 -0");
    }

    @Test
    void messagesToManyOfflinePeersWriteFourRowsEach(Scenario scenario) {
        String[] peers = IntStream.range(0, 300).mapToObj(peer -> "p" + peer).toArray(String[]::new);
        Request[] sends = Stream.of(peers).map(peer -> send(peer, "news", LONG)).toArray(Request[]::new);
        scenario.peers(peers).peers("alice").execute("alice", sends);
        // The second round gathers the conversations in one bucket of the sender's list.
        scenario.execute("alice", sends);

        assertThat(rowsWritten(scenario, () -> scenario.execute("alice", sends)))
                .filteredOn(rows -> !rows.startsWith("APPLIED"))
                .containsExactly(
                        "INCARNATIONS +1 -0",
                        "OUTCOMES +1 -0",
                        "CONVERSATIONS +300 -0",
                        "MESSAGES +300 -0",
                        "INBOX +300 -0",
                        "CURSORS +300 -0",
                        "DUE +1 -0");
    }

    @Test
    void aPageOfHistoryOpensOneIterator(Scenario scenario) {
        exchange(scenario.peers("alice", "bob"), "alice", "bob");
        scenario.restart();
        long before = scenario.machine.storeOperations().seeks();

        assertThat(scenario.history("bob", "alice~bob")).hasSize(30);
        assertThat(scenario.machine.storeOperations().seeks() - before).isEqualTo(1);
    }

    private static void sendAndSettle(Scenario scenario, String recipient) {
        var command = scenario.next("alice", send(recipient, "hello", LONG)).toBuilder();
        command.getSessionRequestsBuilder()
                .setLowestUnsettled(command.getSessionRequests().getFirstSequence());
        scenario.apply(command.build());
    }

    /** Returns the puts and deletes by table. A tick writes the buffered rows. */
    private static List<String> rowsWritten(Scenario scenario, Runnable work) {
        scenario.drain();
        var before = scenario.machine.tableWrites();
        work.run();
        scenario.drain();
        List<String> rows = new ArrayList<>();
        TableWrites.between(before, scenario.machine.tableWrites())
                .forEach((table, written) -> rows.add(table + " +" + written.puts() + " -" + written.deletes()));
        return rows;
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
