package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.QueueCommand;
import io.peerlink.statemachine.QueueView.State;
import io.peerlink.statemachine.store.ColumnFamily;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the order per key under retries, lost leases, cancellations, expiry, purges, trimming and restarts. The model is one line of jobs per
 * key. {@link QueueModelTest} checks when a job ends, so this model reads that from the state. {@code -Dpeerlink.seed=N} repeats one sequence.
 */
final class OrderedQueueModelTest {
    private static final String QUEUE = "jobs";
    private static final String BOSS = "boss";
    private static final Set<State> UNFINISHED = Set.of(State.READY, State.BLOCKED, State.DELAYED, State.LEASED);

    @TestFactory
    List<DynamicTest> onlyTheFirstJobOfAKeyIsLeased(@TempDir Path directory) {
        return Seeds.first(2, 20)
                .mapToObj(seed -> DynamicTest.dynamicTest("-Dpeerlink.seed=" + seed, () -> {
                    try (Scenario scenario = new Scenario(directory.resolve("s" + seed))) {
                        new RandomRun(scenario, new Random(seed)).run();
                    }
                }))
                .toList();
    }

    private static final class RandomRun {
        private final Scenario scenario;
        private final Random random;
        /** The key of job n is at n - 1, and is empty for none. */
        private final List<String> keys = new ArrayList<>();

        private final Map<String, Deque<Long>> lines = new TreeMap<>();
        private boolean blocks;
        private long leases;

        RandomRun(Scenario scenario, Random random) {
            this.scenario = scenario.peers(BOSS);
            this.random = random;
        }

        void run() {
            scenario.execute(BOSS, QueueCommands.create(QUEUE, 2, 400, 100));
            for (int i = 0; i < 500; i++) {
                scenario.timeMs += random.nextInt(40);
                step();
                compare();
                if (i % 200 == 199) {
                    scenario.sweep(0);
                    scenario.restart();
                }
            }
            if (random.nextBoolean()) {
                scenario.execute(BOSS, Commands.delete(QUEUE));
            } else {
                scenario.apply(OutboxCommands.eraseSelf(BOSS));
            }
            scenario.timeMs += 1_000;
            scenario.drain();
            scenario.drain();
            assertThat(scenario.rows())
                    .extractingByKeys(
                            ColumnFamily.ORDER_KEYS,
                            ColumnFamily.BLOCKED_JOBS,
                            ColumnFamily.TURNS,
                            ColumnFamily.JOB_INDEX)
                    .containsOnly(0);
        }

        private void step() {
            int dice = random.nextInt(100);
            if (dice < 18) {
                send(List.of("", "a", "a", "b", "c").get(random.nextInt(5)), 1 + random.nextInt(3));
            } else if (dice < 45) {
                lease();
            } else if (dice < 72) {
                scenario.apply(QueueCommands.settle(
                        BOSS,
                        QUEUE,
                        leases - random.nextInt(2),
                        QueueCommands.result(QueueCommand.Action.forNumber(1 + random.nextInt(4)), 0, 0)));
            } else if (dice < 78) {
                scenario.apply(OutboxCommands.cancel(BOSS, QUEUE, (long) keys.size() - random.nextInt(15)));
            } else if (dice < 84) {
                changeDead(random.nextInt(3) == 0);
            } else if (dice < 86) {
                blocks = !blocks;
                scenario.apply(QueueCommands.update(
                        BOSS, QUEUE, QueueCommand.Update.newBuilder().setBlockOnDead(blocks)));
                scenario.drain();
            } else if (dice < 87) {
                scenario.apply(QueueCommands.purgeWaiting(BOSS, QUEUE, 0));
                assertThat(Stream.of(State.READY, State.BLOCKED, State.DELAYED).map(this::listed))
                        .allMatch(List::isEmpty);
            } else {
                scenario.drain();
            }
        }

        private void send(String key, int count) {
            scenario.execute(
                    BOSS,
                    QueueCommands.ordered(
                            QueueCommands.jobs(QUEUE, count, random.nextInt(3) == 0 ? 500 : 1_000_000), key));
            for (int i = 0; i < count; i++) {
                keys.add(key);
                line(keys.size()).add((long) keys.size());
            }
        }

        /** A job without a key has a line of its own. */
        private Deque<Long> line(long job) {
            String key = keys.get((int) job - 1);
            return lines.computeIfAbsent(key.isEmpty() ? "#" + job : key, any -> new ArrayDeque<>());
        }

        private void lease() {
            Outcome.Leased lease =
                    (Outcome.Leased) scenario.one(QueueCommands.lease(BOSS, QUEUE, leases + 1, 1 + random.nextInt(3)));
            dropEnded();
            lease.jobs()
                    .forEach(range -> LongStream.rangeClosed(range.first(), range.last())
                            .forEach(job -> assertThat(line(job).peek())
                                    .as("the first of its key")
                                    .isEqualTo(job)));
            if (lease.exists()) {
                leases++;
            } else {
                assertThat(listed(State.READY)).isEmpty();
            }
        }

        private void changeDead(boolean purge) {
            scenario.view().queues().deadLetters(QUEUE, 0, 1_000).letters().stream()
                    .map(letter -> letter.job().firstSequence())
                    .filter(job -> !line(job).contains(job))
                    .forEach(job -> line(job).add(job));
            scenario.apply(QueueCommands.changeDead(BOSS, QUEUE, 1, keys.size(), purge));
        }

        private QueueView.Job status(long job) {
            return scenario.view()
                    .trace(QUEUE, job, false, "", 1)
                    .flatMap(StateView.MessageStatus::job)
                    .orElseThrow();
        }

        private List<Long> listed(State state) {
            return scenario.view().queues().list(QUEUE, state, 0, 1_000).jobs().stream()
                    .map(job -> job.message().firstSequence())
                    .toList();
        }

        private void dropEnded() {
            lines.values()
                    .forEach(line -> line.removeIf(
                            job -> !UNFINISHED.contains(status(job).state())
                                    && !(blocks && status(job).state() == State.DEAD)));
        }

        private void compare() {
            dropEnded();
            Map<State, List<Long>> jobs = new EnumMap<>(State.class);
            lines.values()
                    .forEach(line -> line.forEach(job -> {
                        QueueView.Job status = status(job);
                        assertThat(status.blockedBy())
                                .as("what blocks job %d", job)
                                .isEqualTo(job.equals(line.element()) ? 0 : line.element());
                        assertThat(status.state() == State.BLOCKED).isEqualTo(status.blockedBy() > 0);
                        jobs.computeIfAbsent(status.state(), any -> new ArrayList<>())
                                .add(job);
                    }));
            QueueView.Summary queue = scenario.view().queues().summary(QUEUE).orElseThrow();
            Map.of(State.READY, queue.counts().ready(), State.BLOCKED, queue.blocked())
                    .forEach((state, count) -> assertThat(listed(state))
                            .hasSize(count.intValue())
                            .containsExactlyInAnyOrderElementsOf(jobs.getOrDefault(state, List.of())));
        }
    }
}
