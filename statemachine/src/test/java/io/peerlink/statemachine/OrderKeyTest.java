package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.store.StoreOperations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The order between keys, and the cost of blocked jobs. */
@ExtendWith(ScenarioExtension.class)
final class OrderKeyTest {
    private final Scenario scenario;
    private long leases;

    OrderKeyTest(Scenario scenario) {
        this.scenario = scenario.peers("ann");
        scenario.execute("ann", QueueCommands.create("jobs", 3, 100_000, 0));
    }

    private static Request job(String key) {
        return QueueCommands.ordered(Commands.send("jobs", "text", 1_000_000), key);
    }

    private void send(Stream<String> keys) {
        scenario.execute("ann", keys.map(OrderKeyTest::job).toArray(Request[]::new));
    }

    private List<Long> work(int jobs) {
        List<Long> done = new ArrayList<>();
        while (done.size() < jobs) {
            done.add(((Outcome.Leased) scenario.one(QueueCommands.lease("ann", "jobs", ++leases, 1)))
                    .jobs()
                    .get(0)
                    .first());
            scenario.one(QueueCommands.settle(
                    "ann", "jobs", leases, QueueCommands.result(QueueCommand.Action.CONFIRM, 0, 0)));
        }
        return done;
    }

    @Test
    void keysAndJobsWithoutAKeyTakeTurns() {
        send(Stream.of("a", "a", "a", "", "b", "b"));
        assertThat(work(1)).containsExactly(1L);
        send(Stream.of(""));
        assertThat(work(6)).containsExactly(4L, 5L, 2L, 7L, 6L, 3L);
    }

    @Test
    void aLeaseDoesNotScanBlockedJobs() {
        send(Stream.of(""));
        send(Collections.nCopies(2_000, "busy").stream());
        send(Stream.of("", "other"));
        scenario.restart();
        StoreOperations before = scenario.machine.storeOperations();
        assertThat(work(5)).containsExactly(1L, 2L, 2_002L, 2_003L, 3L);
        assertThat(scenario.machine.storeOperations().minus(before).seeks()).isLessThan(50);
    }

    @Test
    void aJobWithAKnownKeyNeedsNoSeek() {
        int keys = 50;
        Runnable round = () -> {
            send(IntStream.range(0, 4 * keys).mapToObj(job -> "key" + job % keys));
            for (int turn = 0; turn < 4; turn++) {
                var lease = (Outcome.Leased) scenario.one(QueueCommands.lease("ann", "jobs", ++leases, keys));
                assertThat(scenario.view().queues().jobs("jobs", lease.jobs())).hasSize(keys);
                scenario.one(QueueCommands.settle(
                        "ann", "jobs", leases, QueueCommands.result(QueueCommand.Action.CONFIRM, 0, 0)));
            }
        };
        round.run();
        StoreOperations before = scenario.machine.storeOperations();
        round.run();
        assertThat(scenario.machine.storeOperations().minus(before).seeks())
                .as("seeks for 200 jobs")
                .isLessThan(40);
    }

    @Test
    void aScheduledJobJoinsItsKeyWhenItIsDue() {
        scenario.execute("ann", OutboxCommands.delayed(job("a"), 1_000), job("a"));
        scenario.tickAfter(1_000);
        assertThat(scenario.view()
                        .queues()
                        .list("jobs", QueueView.State.BLOCKED, 0, 10)
                        .jobs())
                .map(job -> job.status().blockedBy())
                .containsExactly(1L);
    }

    @Test
    void onlyAJobTakesAKey() {
        Request direct = Commands.send("ann", "text", 1_000);
        Request keyed = QueueCommands.ordered(direct, "a");
        assertThat(scenario.execute("ann", direct, keyed, OutboxCommands.delayed(keyed, 1))
                        .subList(1, 3))
                .containsOnly(Scenario.refused(Rejection.ORDER_WITHOUT_QUEUE));
    }
}
