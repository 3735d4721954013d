package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.createGroup;
import static io.peerlink.statemachine.Commands.joinGroup;
import static io.peerlink.statemachine.Commands.leaveGroup;
import static io.peerlink.statemachine.Commands.markRead;
import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that no table keeps growing once all messages are delivered or ended, confirmed, and past the retention time. */
@ExtendWith(ScenarioExtension.class)
final class TrimmingTest {
    private static final int ROUNDS = 30;
    private static final int ACKS = 2_000;
    private static final long LONG = 1_000_000_000;

    @Test
    void leavesNoRowsBehindThatGrowWithHistory(Scenario scenario) {
        scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", createGroup("team"));
        scenario.execute("bob", joinGroup("team"));
        for (int i = 0; i < ROUNDS; i++) {
            runRound(scenario, i);
        }
        scenario.confirmAll("alice");
        scenario.confirmAll("bob");
        scenario.tickAfter(Scenario.RETENTION_MS + 1);
        scenario.tickAfter(Scenario.RETENTION_MS + 1);

        Map<ColumnFamily, Integer> rows = scenario.rows();

        assertThat(rows).containsEntry(ColumnFamily.MESSAGES, 0);
        assertThat(rows).containsEntry(ColumnFamily.INBOX, 0);
        // Only the watermarks remain: alice's and bob's in the group, and bob's in the direct conversation.
        assertThat(rows.get(ColumnFamily.DELIVERED_MARKS)).isLessThanOrEqualTo(3);
        assertThat(rows.get(ColumnFamily.READ_MARKS)).isLessThanOrEqualTo(3);
        assertThat(rows).containsEntry(ColumnFamily.ENDINGS, 0);
        assertThat(rows).as("carol joined and left").containsEntry(ColumnFamily.TENURES, 0);
        // Three incarnations, and one task that expires receipts.
        assertThat(rows).containsEntry(ColumnFamily.DUE, 4);
    }

    /** An old pending message retains all later marks. Deleting them in one tick would stall or crash every router. */
    @Test
    void ticksPruneMarksRetainedByAnOldMessageInBatches(Scenario scenario) {
        scenario.format = Formats.QUEUES_AND_CHAT;
        scenario.peers("bob", "bot");
        scenario.execute("bob", send("bot", "are you a bot?", LONG));
        for (int i = 0; i < ACKS; i++) {
            scenario.execute("bot", send("bob", "news", LONG));
            scenario.confirmAll("bob");
        }
        scenario.timeMs += Scenario.RETENTION_MS;
        tickUntilDone(scenario);
        scenario.timeMs += LONG;
        tickUntilDone(scenario);
        Map<ColumnFamily, Integer> rows = scenario.rows();
        assertThat(rows).as("bob's message ended just now").containsEntry(ColumnFamily.MESSAGES, 1);
        assertThat(rows).containsEntry(ColumnFamily.DELIVERED_MARKS, ACKS);

        scenario.timeMs += Scenario.RETENTION_MS;
        boolean workLeft = true;
        while (workLeft) {
            workLeft = smallTick(scenario);
            int before = rows.getOrDefault(ColumnFamily.DELIVERED_MARKS, 0);
            rows = scenario.rows();
            assertThat(rows.get(ColumnFamily.DELIVERED_MARKS)).isGreaterThan(before - 500);
        }
        assertThat(rows).containsEntry(ColumnFamily.MESSAGES, 0);
        assertThat(rows).as("the watermark").containsEntry(ColumnFamily.DELIVERED_MARKS, 1);
        assertThat(rows).as("an incarnation and a receipt expiry for each peer").containsEntry(ColumnFamily.DUE, 4);
    }

    private static void tickUntilDone(Scenario scenario) {
        boolean workLeft = true;
        while (workLeft) {
            workLeft = smallTick(scenario);
        }
    }

    private static boolean smallTick(Scenario scenario) {
        Outcome ticked = scenario.one(Commands.tick(Scenario.RETENTION_MS, Long.MAX_VALUE / 2, 10));
        return ((Outcome.Ticked) ticked).workLeft();
    }

    /** Runs one round, in which messages are delivered and read, or expire and are confirmed before or after trimming. */
    private static void runRound(Scenario scenario, int round) {
        scenario.execute("alice", send("bob", "a", 100), send("team", "b", 100));
        if (round % 3 == 0) {
            scenario.confirmAll("bob");
            scenario.execute("bob", markRead("alice~bob", 0), markRead("team", 0));
        } else if (round % 3 == 1) {
            scenario.tickAfter(200);
            scenario.confirmAll("bob");
        } else {
            scenario.execute("carol", joinGroup("team"));
            scenario.execute("alice", send("team", "c", 100));
            scenario.execute("carol", leaveGroup("team"));
            scenario.tickAfter(200);
        }
        scenario.tickAfter(Scenario.RETENTION_MS + 1);
        scenario.confirmAll("carol");
    }
}
