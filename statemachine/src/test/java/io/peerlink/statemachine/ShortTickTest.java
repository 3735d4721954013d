package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.createGroup;
import static io.peerlink.statemachine.Commands.joinGroup;
import static io.peerlink.statemachine.Commands.leaveGroup;
import static io.peerlink.statemachine.Commands.markRead;
import static io.peerlink.statemachine.Commands.refused;
import static io.peerlink.statemachine.Commands.requests;
import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that a tick does bounded work, because it delays all later entries. The ticks here have the budget for one task each. They use the
 * last log format in which ticks also trim.
 */
@ExtendWith(ScenarioExtension.class)
final class ShortTickTest {
    private static final int MANY = 5_000;
    private static final int MEMBERS = 700;
    /** The number of members that one task handles. */
    private static final int PAGE_SIZE = 300;

    private static final long TTL = 1_000;

    private final Scenario scenario;

    ShortTickTest(Scenario scenario) {
        scenario.format = Formats.QUEUES_AND_CHAT;
        this.scenario = scenario.peers("alice", "bob");
    }

    @Test
    void runWithManyExpiryTimesNeedsOneTaskPerTick() {
        scenario.apply(requests(
                "alice",
                1,
                1,
                0,
                IntStream.range(0, MANY)
                        .mapToObj(i -> send("bob", "x", TTL + i))
                        .toList()));
        assertThat(scenario.rows()).as("two incarnations, expiry, retention").containsEntry(ColumnFamily.DUE, 4);

        scenario.timeMs += TTL + 1_998;
        assertThat(smallTick()).as("work left").isFalse();
        assertThat(scenario.receipts("alice")).containsExactly("EXPIRED bob alice~bob 1..2000");

        scenario.timeMs += MANY;
        assertThat(smallTick()).as("work left").isFalse();
        assertThat(scenario.receipts("alice"))
                .containsExactly("EXPIRED bob alice~bob 1..2000", "EXPIRED bob alice~bob 2001..5000");
    }

    @Test
    void groupMessageExpiresForOnePageOfMembersPerTask() {
        fillTeam();
        scenario.execute("alice", send("team", "x", TTL));
        scenario.execute("m002", leaveGroup("team"), joinGroup("team"));
        scenario.confirmAll("alice");
        scenario.timeMs += TTL;

        assertThat(smallTick()).as("work left").isTrue();
        assertThat(scenario.receipts("alice")).hasSizeBetween(1, PAGE_SIZE);
        assertThat(state("m000")).isEqualTo(RecipientState.EXPIRED);
        assertThat(state("m002")).isEqualTo(RecipientState.LEFT);
        assertThat(state("m699")).isEqualTo(RecipientState.SENT);
        // Between two ticks, one member that was already visited leaves, and so does one that was not.
        scenario.execute("m000", leaveGroup("team"));
        scenario.execute("m699", leaveGroup("team"));

        assertThat(tickUntilDone()).isEqualTo(2);
        assertThat(scenario.receipts("alice")).doesNotHaveDuplicates().hasSize(MEMBERS - 1);
        assertThat(state("m000")).isEqualTo(RecipientState.EXPIRED);
        assertThat(state("m698")).isEqualTo(RecipientState.EXPIRED);
        assertThat(state("m699")).isEqualTo(RecipientState.LEFT);
    }

    @Test
    void retentionCheckResumesAtTheFirstPendingRecipient() {
        fillTeam();
        scenario.execute("alice", send("team", "x", Scenario.RETENTION_MS * 10));
        names().stream().limit(MEMBERS - 1).forEach(scenario::confirmAll);
        scenario.timeMs += Scenario.RETENTION_MS;
        assertThat(tickUntilDone()).isEqualTo(3);

        scenario.timeMs += Scenario.RETENTION_MS;
        assertThat(tickUntilDone()).as("the last one only").isEqualTo(1);
        scenario.confirmAll("m699");
        scenario.timeMs += Scenario.RETENTION_MS - 2;
        assertThat(tickUntilDone()).isEqualTo(1);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 1);
        scenario.timeMs += 2;
        tickUntilDone();
        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 0);
    }

    @Test
    void rejoiningBetweenTasksDoesNotTrimPendingMessages() {
        fillTeam();
        scenario.execute("alice", send("team", "first", Scenario.RETENTION_MS * 10));
        names().stream().filter(name -> !name.equals("m650")).forEach(scenario::confirmAll);
        scenario.timeMs += Scenario.RETENTION_MS;

        assertThat(smallTick()).as("work left").isTrue();
        scenario.execute("m000", leaveGroup("team"), joinGroup("team"));
        scenario.execute("m698", leaveGroup("team"), joinGroup("team"));
        scenario.execute("alice", send("team", "second", Scenario.RETENTION_MS * 10));
        tickUntilDone();
        scenario.tickAfter(Scenario.RETENTION_MS * 2);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 2);
        assertThat(state("m650")).isEqualTo(RecipientState.SENT);

        scenario.confirmAll("m650");
        scenario.timeMs += Scenario.RETENTION_MS;
        tickUntilDone();
        assertThat(scenario.rows()).as("the second message is still pending").containsEntry(ColumnFamily.MESSAGES, 1);
        assertThat(scenario.view().history("m698", "team", 0, 10).orElseThrow().messages())
                .hasSize(1);
        names().forEach(scenario::confirmAll);
        scenario.timeMs += Scenario.RETENTION_MS;
        tickUntilDone();
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.MESSAGES, 0)
                .as("memberships that ended")
                .containsEntry(ColumnFamily.TENURES, 0);
    }

    @Test
    void pastMembershipsArePrunedWithTheirMessages() {
        fillTeam();
        scenario.execute("alice", send("team", "x", TTL));
        scenario.confirmAll("m000");
        names().forEach(name -> scenario.execute(name, leaveGroup("team")));
        assertThat(scenario.rows()).containsEntry(ColumnFamily.TENURES, MEMBERS);
        scenario.timeMs += Scenario.RETENTION_MS;

        assertThat(tickUntilDone()).as("a check and a pruning task per page").isGreaterThan(MEMBERS / PAGE_SIZE * 2);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 0).containsEntry(ColumnFamily.TENURES, 0);
        assertThat(scenario.view().history("m000", "team", 0, 1))
                .as("a former member with a delivered message")
                .isPresent();
        assertThat(scenario.executeOne("m000", markRead("team", 0))).isInstanceOf(Outcome.RequestResult.Done.class);
        assertThat(scenario.view().history("m001", "team", 0, 1)).isEmpty();
    }

    @Test
    void largeRowsCostMoreOfTheBudget() {
        Request large = send("bob", "x".repeat(1_000_000), TTL);
        for (int i = 0; i < 10; i++) {
            scenario.execute("alice", large);
        }
        scenario.confirmAll("bob");
        scenario.tickAfter(Scenario.RETENTION_MS * 2);
        int left = scenario.rows().getOrDefault(ColumnFamily.MESSAGES, 0);

        assertThat(left).isGreaterThan(6);
    }

    @Test
    void heavyExpiryDoesNotStarveTrimming() {
        scenario.execute("alice", send("bob", "old", TTL));
        scenario.confirmAll("bob");
        for (int i = 0; i < 100; i++) {
            scenario.execute("alice", send("bob", "short", TTL));
        }
        scenario.timeMs += 1_000_000;
        scenario.one(Commands.tick(1_000, Long.MAX_VALUE / 2, 40));
        assertThat(scenario.rows().get(ColumnFamily.MESSAGES)).isLessThan(101);
    }

    @Test
    void deletingAnIncarnationChargesForItsOutcomeRows() {
        for (String peer : List.of("alice", "bob")) {
            for (int i = 0; i < 30; i++) {
                scenario.apply(
                        requests(peer, 1, 1 + 9L * i, 0, Collections.nCopies(9, refused(Rejection.BODY_TOO_LARGE, i))));
            }
        }
        scenario.timeMs += 1_000_000;

        scenario.apply(Commands.tick(Scenario.RETENTION_MS, 1_000, 20));
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.OUTCOMES, 30)
                .containsEntry(ColumnFamily.INCARNATIONS, 1);
        scenario.apply(Commands.tick(Scenario.RETENTION_MS, 1_000, 20));
        assertThat(scenario.rows()).containsEntry(ColumnFamily.OUTCOMES, 0).containsEntry(ColumnFamily.INCARNATIONS, 0);
    }

    /** Creates a group with alice and the members m000 to m699. */
    private void fillTeam() {
        scenario.execute("alice", createGroup("team"));
        names().forEach(name -> {
            scenario.peers(name);
            scenario.execute(name, joinGroup("team"));
        });
    }

    private static List<String> names() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(i -> String.format("m%03d", i))
                .toList();
    }

    private RecipientState state(String peer) {
        return scenario.view().status("alice", "team", 1, false, "", MEMBERS).orElseThrow().recipients().stream()
                .filter(recipient -> recipient.peer().equals(peer))
                .findFirst()
                .orElseThrow()
                .state();
    }

    /** Ticks until no work is left, and returns the number of ticks. */
    private int tickUntilDone() {
        int ticks = 1;
        while (smallTick()) {
            ticks++;
        }
        return ticks;
    }

    /** Runs one task, and returns true if work is left. */
    private boolean smallTick() {
        Outcome ticked = scenario.one(Commands.tick(Scenario.RETENTION_MS, Long.MAX_VALUE / 2, 1));
        return ((Outcome.Ticked) ticked).workLeft();
    }
}
