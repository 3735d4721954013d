package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.createGroup;
import static io.peerlink.statemachine.Commands.joinGroup;
import static io.peerlink.statemachine.Commands.leaveGroup;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Scenario.RETENTION_MS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.ConversationTrim;
import io.peerlink.log.v1.Trim;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.StoreOperations;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the leader's trim plans, and how routers apply them. */
@ExtendWith(ScenarioExtension.class)
final class TrimPlanTest {
    private static final long LONG = 1_000_000_000;
    private static final Outcome APPLIED = new Outcome.Trimmed(true);
    private static final Outcome IGNORED = new Outcome.Trimmed(false);

    @Test
    void youngClusterLogsNoTrim(Scenario scenario) {
        deliver(scenario.peers("alice", "bob"), 3);

        assertThat(pass(scenario, 500)).isEmpty();
    }

    @Test
    void applyingATrimOfDirectMessagesReadsOnlyTheCounterAndTheRevision(Scenario scenario) {
        deliver(scenario.peers("alice", "bob"), 100);
        age(scenario, RETENTION_MS);

        for (int pass = 0; pass < 2; pass++) {
            Trim trim = plan(scenario);
            StoreOperations before = scenario.machine.storeOperations();
            assertThat(scenario.one(Commands.trim(trim))).isEqualTo(APPLIED);
            StoreOperations cost = scenario.machine.storeOperations().minus(before);
            assertThat(cost.seeks()).isZero();
            assertThat(cost.gets()).isLessThanOrEqualTo(2);
        }
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.MESSAGES, 0)
                .containsEntry(ColumnFamily.DELIVERED_MARKS, 1);
    }

    @Test
    void duplicateAndStalePlansAreIgnored(Scenario scenario) {
        deliver(scenario.peers("alice", "bob"), 1);
        age(scenario, RETENTION_MS);
        Trim first = plan(scenario);
        deliver(scenario, 1);
        age(scenario, RETENTION_MS);
        Trim second = plan(scenario);

        assertThat(scenario.one(Commands.trim(second))).isEqualTo(APPLIED);
        assertThat(scenario.one(Commands.trim(second))).isEqualTo(IGNORED);
        assertThat(scenario.one(Commands.trim(first))).isEqualTo(IGNORED);
    }

    @Test
    void pendingMessageStaysAndDoesNotHoldBackLaterOnes(Scenario scenario) {
        scenario.peers("alice", "bob").execute("bob", send("alice", "pending", LONG));
        deliver(scenario, 5);
        age(scenario, RETENTION_MS);
        pass(scenario, 500);

        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 1);
        assertThat(scenario.bodies("alice")).containsExactly("pending");
        assertThat(pass(scenario, 500)).as("it is not checked again yet").isEmpty();

        scenario.confirmAll("alice");
        age(scenario, RETENTION_MS);
        pass(scenario, 500);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 0);
    }

    @Test
    void delayedPlanKeepsATenureWhoseKeyWasReused(Scenario scenario) {
        scenario.peers("alice", "bob").execute("alice", createGroup("team"), send("team", "old", LONG));
        scenario.execute("bob", joinGroup("team"), leaveGroup("team"));
        age(scenario, RETENTION_MS);
        pass(scenario, 500);
        Trim prune = plan(scenario);
        assertThat(prune.getConversations(0).getPeers(0).getTenuresCount()).isEqualTo(1);

        scenario.execute("bob", joinGroup("team"));
        scenario.execute("alice", send("team", "new", LONG));
        scenario.execute("bob", leaveGroup("team"));

        assertThat(scenario.one(Commands.trim(prune))).isEqualTo(APPLIED);
        assertThat(scenario.state("alice", "team", 2, "bob")).isEqualTo(RecipientState.LEFT);
    }

    @Test
    void endingThatIsPassedWhileAPlanIsDelayedIsStillDeleted(Scenario scenario) {
        scenario.peers("alice", "bob").execute("alice", send("bob", "expires", 10));
        age(scenario, 100);
        age(scenario, RETENTION_MS);
        Trim trim = plan(scenario);
        scenario.confirmAll("bob");
        scenario.apply(Commands.trim(trim));
        pass(scenario, 500);

        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 0).containsEntry(ColumnFamily.ENDINGS, 0);
    }

    @Test
    void longHistoryAndLargeGroupAreSplitIntoSmallPlans(Scenario scenario) {
        String[] members = IntStream.range(0, 400).mapToObj(i -> "m" + i).toArray(String[]::new);
        scenario.peers("alice", "bob").peers(members).execute("alice", createGroup("team"));
        List.of(members).forEach(member -> scenario.execute(member, joinGroup("team")));
        for (int round = 0; round < 3; round++) {
            scenario.execute("alice", send("team", "news", LONG));
            List.of(members).forEach(scenario::confirmAll);
        }
        deliver(scenario, 300);
        age(scenario, RETENTION_MS);

        for (int pass = 0; pass < 2; pass++) {
            assertThat(pass(scenario, 20)).isNotEmpty().allMatch(trim -> keys(trim) <= 2 * 20 + 1);
        }
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.MESSAGES, 0)
                .as("only the watermarks remain")
                .containsEntry(ColumnFamily.DELIVERED_MARKS, members.length + 1);
    }

    @Test
    void expiryTaskIsDeletedAheadOnlyIfNothingIsPending(Scenario scenario) {
        scenario.peers("alice", "bob", "carol").execute("alice", send("bob", "delivered", 5_000));
        scenario.execute("alice", send("carol", "pending", 5_000));
        scenario.confirmAll("bob");

        assertThat(scenario.pass(from -> scenario.view().trims().expiries(from, 1_000, 500)))
                .isEmpty();
        assertThat(scenario.pass(from -> scenario.view().trims().expiries(from, 10_000, 500)))
                .singleElement()
                .returns(1, Trim::getTasksCount);
        age(scenario, 5_000);
        assertThat(scenario.state("alice", "alice~carol", 1, "carol")).isEqualTo(RecipientState.EXPIRED);
    }

    @Test
    void plansFinishWhatTicksOfTheReleasedFormatBegan(Scenario scenario) {
        scenario.format = Formats.QUEUES_AND_CHAT;
        scenario.peers("alice", "bob").execute("bob", send("alice", "holds back the steps", LONG));
        deliver(scenario, 700);
        scenario.timeMs += RETENTION_MS;
        scenario.apply(Commands.tick(RETENTION_MS, LONG, Integer.MAX_VALUE));
        scenario.confirmAll("alice");
        scenario.timeMs += RETENTION_MS;
        scenario.apply(Commands.tick(RETENTION_MS, LONG, 1));
        deliver(scenario, 1);
        assertThat(scenario.rows().get(ColumnFamily.DELIVERED_MARKS))
                .as("the prune is unfinished")
                .isBetween(100, 600);
        assertThat(pass(scenario, 500)).as("before the raise").isEmpty();

        scenario.format = Formats.NEWEST;
        scenario.tickAfter(RETENTION_MS);
        scenario.pass(from -> scenario.view().trims().obsoleteTasks(from, 500));

        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.MESSAGES, 0)
                .containsEntry(ColumnFamily.DELIVERED_MARKS, 2);
        assertThat(scenario.<Boolean>stored(rows -> DueTask.exists(rows, DueTask.Type.RETENTION)))
                .isFalse();
    }

    /** Sends messages from alice to bob, each in its own run and with its own step. */
    private static void deliver(Scenario scenario, int messages) {
        for (int i = 0; i < messages; i++) {
            scenario.execute("alice", send("bob", "hello", LONG));
            scenario.confirmAll("bob");
        }
    }

    /** Advances the clock with a tick, but applies no plan. */
    private static void age(Scenario scenario, long ms) {
        scenario.timeMs += ms;
        scenario.apply(Commands.tick(RETENTION_MS, LONG, 1_000));
    }

    private static Trim plan(Scenario scenario) {
        StateView view = scenario.view();
        return view.trims()
                .history(ByteString.EMPTY, view.clockMs() - RETENTION_MS, 500)
                .command()
                .orElseThrow();
    }

    private static List<Trim> pass(Scenario scenario, int keysMax) {
        StateView view = scenario.view();
        return scenario.pass(from -> view.trims().history(from, view.clockMs() - RETENTION_MS, keysMax));
    }

    private static int keys(Trim trim) {
        int keys = 0;
        for (ConversationTrim conversation : trim.getConversationsList()) {
            keys += conversation.getRunsCount()
                    + conversation.getPeersList().stream()
                            .mapToInt(peer -> peer.getDeliveredStepsCount() + peer.getReadStepsCount())
                            .sum();
        }
        return keys;
    }
}
