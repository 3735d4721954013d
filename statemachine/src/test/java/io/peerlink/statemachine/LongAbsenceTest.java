package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.advance;
import static io.peerlink.statemachine.Commands.createGroup;
import static io.peerlink.statemachine.Commands.joinGroup;
import static io.peerlink.statemachine.Commands.leaveGroup;
import static io.peerlink.statemachine.Commands.markRead;
import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a large backlog is processed in bounded steps, so that no single entry handles all of it. */
@ExtendWith(ScenarioExtension.class)
final class LongAbsenceTest {
    private static final int BATCH_SIZE = 1_000;
    private static final long LONG = 1_000_000;

    private final Scenario scenario;

    LongAbsenceTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    @Test
    void largeAckIsAppliedInPartAndReportsTheCursor() {
        send25Thousand("bob", 1);

        assertThat(scenario.one(advance("bob", 25_000))).isEqualTo(new Outcome.CursorAdvanced(10_000));
        assertThat(scenario.one(advance("bob", 25_000))).isEqualTo(new Outcome.CursorAdvanced(20_000));
        assertThat(scenario.one(advance("bob", 25_000))).isEqualTo(new Outcome.CursorAdvanced(25_000));

        assertThat(scenario.receipts("alice"))
                .containsExactly(
                        "DELIVERED bob alice~bob 1..10000",
                        "DELIVERED bob alice~bob 10001..20000",
                        "DELIVERED bob alice~bob 20001..25000");
    }

    @Test
    void rejectsAConversationIdThatForgesAnotherPeersMarkKey() {
        scenario.peers("x");
        scenario.execute("alice", createGroup("team"));
        scenario.execute("bob", joinGroup("team"));
        // The last two bytes of this sequence encode the name "x" and its terminator.
        int sequence = 'x' << Byte.SIZE;
        scenario.execute(
                "alice", Collections.nCopies(sequence, send("team", "", LONG)).toArray(Request[]::new));
        for (int confirmed = 0; confirmed < sequence; confirmed += 10_000) {
            scenario.confirmAll("bob");
        }

        assertThat(scenario.executeOne("x", markRead("team\0bob" + "\0".repeat(6), 0)))
                .isEqualTo(Scenario.refused(Rejection.UNKNOWN_CONVERSATION));
    }

    @Test
    void leaveEndsOneBatchAndTicksEndTheRest() {
        scenario.execute("alice", createGroup("team"));
        scenario.execute("bob", joinGroup("team"));
        send25Thousand("team", 2);

        scenario.execute("bob", leaveGroup("team"));
        assertThat(scenario.receipts("alice")).containsExactly("LEFT bob team 1..10000");
        assertThat(scenario.state("alice", "team", 25_000, "bob")).isEqualTo(RecipientState.SENT);

        scenario.execute("bob", joinGroup("team"));
        scenario.apply(Commands.requests("alice", 1, 25_002, 0, List.of(send("team", "you again?", LONG))));
        scenario.tick();
        scenario.tick();
        assertThat(scenario.receipts("alice"))
                .containsExactly("LEFT bob team 1..10000", "LEFT bob team 10001..20000", "LEFT bob team 20001..25000");
        assertThat(scenario.state("alice", "team", 25_000, "bob")).isEqualTo(RecipientState.LEFT);
        assertThat(scenario.state("alice", "team", 25_001, "bob"))
                .as("sent during the new membership")
                .isEqualTo(RecipientState.SENT);
    }

    @Test
    void leaveDoesNotScanEntriesFromBeforeTheJoin() {
        scenario.execute("alice", createGroup("team"));
        send25Thousand("bob", 2);
        scenario.execute("bob", joinGroup("team"));
        scenario.apply(Commands.requests("alice", 1, 25_002, 0, List.of(send("team", "welcome", LONG))));
        int work = scenario.rows().getOrDefault(ColumnFamily.DUE, 0);

        scenario.execute("bob", leaveGroup("team"));

        assertThat(scenario.receipts("alice")).containsExactly("LEFT bob team 1..1");
        assertThat(scenario.rows())
                .as("only the expiry of that receipt is new")
                .containsEntry(ColumnFamily.DUE, work + 1);
    }

    @Test
    void leavesInOneEntryShareOneScanBudget() {
        scenario.execute("alice", createGroup("team"), createGroup("other"));
        scenario.execute("bob", joinGroup("team"), joinGroup("other"));
        scenario.execute("alice", send("other", "first", LONG));
        send25Thousand("team", 4);

        scenario.execute("bob", leaveGroup("team"), leaveGroup("other"));
        assertThat(scenario.receipts("alice")).containsExactly("LEFT bob team 1..9999");

        for (int i = 0; i < 5; i++) {
            scenario.tick();
        }
        assertThat(scenario.receipts("alice"))
                .containsExactlyInAnyOrder(
                        "LEFT bob team 1..9999",
                        "LEFT bob team 10000..19999",
                        "LEFT bob team 20000..25000",
                        "LEFT bob other 1..1");
    }

    /** Reading the inbox takes three ticks. Reading it once per group would take 300. */
    @Test
    void ticksScanTheInboxOnceForAllLeftGroups() {
        String[] groups =
                IntStream.range(0, 100).mapToObj(number -> "g" + number).toArray(String[]::new);
        scenario.execute("alice", Stream.of(groups).map(Commands::createGroup).toArray(Request[]::new));
        scenario.execute("bob", Stream.of(groups).map(Commands::joinGroup).toArray(Request[]::new));
        send25Thousand("bob", 101);
        List<Request> last =
                Stream.of(groups).map(group -> send(group, "last", LONG)).toList();
        scenario.apply(Commands.requests("alice", 1, 25_101, 0, last));

        Stream.of(groups).forEach(group -> scenario.execute("bob", leaveGroup(group)));

        assertThat(scenario.receipts("alice")).isEmpty();
        for (int i = 0; i < 6; i++) {
            scenario.tick();
        }
        assertThat(scenario.receipts("alice")).hasSize(100).allMatch(receipt -> receipt.startsWith("LEFT bob g"));
    }

    @Test
    void messagesConfirmedBeforeTheLeaveTaskCountAsDelivered() {
        scenario.execute("alice", createGroup("team"));
        scenario.execute("bob", joinGroup("team"));
        send25Thousand("team", 2);
        scenario.execute("bob", leaveGroup("team"));

        scenario.apply(advance("bob", 10_000), advance("bob", 20_000), advance("bob", 22_000));
        scenario.tick();
        scenario.tick();

        assertThat(scenario.receipts("alice"))
                .containsExactly(
                        "LEFT bob team 1..10000",
                        "DELIVERED bob team 10001..20000",
                        "DELIVERED bob team 20001..22000",
                        "LEFT bob team 22001..25000");
    }

    @Test
    void noReceiptSpansMessagesBetweenTwoMemberships() {
        scenario.execute("alice", createGroup("team"));
        scenario.execute("bob", joinGroup("team"));
        send25Thousand("team", 2);
        scenario.execute("bob", leaveGroup("team"));
        scenario.apply(Commands.requests("alice", 1, 25_002, 0, List.of(send("team", "without bob", LONG))));
        scenario.execute("bob", joinGroup("team"));
        scenario.apply(Commands.requests("alice", 1, 25_003, 0, List.of(send("team", "you again?", LONG))));

        scenario.apply(advance("bob", 10_000), advance("bob", 20_000), advance("bob", 25_001));

        assertThat(scenario.receipts("alice"))
                .containsExactly(
                        "LEFT bob team 1..10000",
                        "DELIVERED bob team 10001..20000",
                        "DELIVERED bob team 20001..25000",
                        "DELIVERED bob team 25002..25002");
    }

    @Test
    void largeReadMarkAppliesAtOnceAndTicksSendTheRemainingReceipts() {
        send25Thousand("bob", 1);
        scenario.apply(advance("bob", 10_000), advance("bob", 20_000), advance("bob", 25_000));
        scenario.confirmAll("alice");

        scenario.execute("bob", markRead("alice~bob", 0));
        assertThat(scenario.receipts("alice")).containsExactly("READ bob alice~bob 1..10000");
        assertThat(scenario.state("alice", "alice~bob", 25_000, "bob")).isEqualTo(RecipientState.READ);

        // Each tick reads messages up to its budget, and finishes the row that reaches it.
        for (int i = 0; i < 15; i++) {
            scenario.tick();
        }
        assertThat(scenario.receipts("alice"))
                .hasSize(16)
                .contains("READ bob alice~bob 10001..11000")
                .endsWith("READ bob alice~bob 24001..25000");
    }

    /** Sends 25,000 messages from alice, starting at this request sequence. */
    private void send25Thousand(String to, int sequence) {
        Request batch = Commands.joined(Collections.nCopies(BATCH_SIZE, send(to, "news", LONG)))
                .orElseThrow();
        for (int i = 0; i < 25; i++) {
            scenario.apply(Commands.requests("alice", 1, sequence + (long) i * BATCH_SIZE, 0, List.of(batch)));
        }
    }
}
