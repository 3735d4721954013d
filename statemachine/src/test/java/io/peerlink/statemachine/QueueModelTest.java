package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.QueueModel.Job;
import io.peerlink.statemachine.QueueModel.Lease;
import io.peerlink.statemachine.QueueView.State;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random command sequences on a queue against {@link QueueModel}. Workers disappear, settle after their leases have ended, and repeat
 * their requests. The state machine restarts from checkpoints, and must end with the same tables as one that never restarted. {@code
 * -Dpeerlink.seed=N} repeats one sequence.
 */
final class QueueModelTest {

    private static final int BATCHES = 400;
    private static final String QUEUE = "jobs";
    private static final List<String> WORKERS = List.of("w1", "w2", "w3");
    private static final long RETENTION_MS = 1_500;

    @TempDir
    Path directory;

    @TestFactory
    List<DynamicTest> behavesAsTheModelAcrossRestarts() {
        return Seeds.first(6, 20)
                .mapToObj(seed -> DynamicTest.dynamicTest(
                        "-Dpeerlink.seed=" + seed, () -> new RandomRun(seed, directory.resolve("s" + seed)).run()))
                .toList();
    }

    /** A command, and the check that advances the model and compares the outcome. */
    private record Step(Command command, Consumer<Outcome> check) {}

    private static final class RandomRun {
        private final Random random;
        private final Path home;
        private final QueueModel model = new QueueModel(QUEUE);
        private final List<Batch> log = new ArrayList<>();
        /** Every lease that was granted, with its first job. */
        private final Map<Lease, Long> leases = new LinkedHashMap<>();

        private StateMachine machine;

        RandomRun(long seed, Path home) {
            this.random = new Random(seed);
            this.home = home;
            this.machine = StateMachine.open(home.resolve("live"), null);
        }

        void run() {
            try {
                setUp();
                for (int i = 0; i < BATCHES; i++) {
                    apply(
                            random.nextInt(60),
                            Stream.generate(this::step)
                                    .limit(1 + random.nextInt(4))
                                    .toList());
                    if (i % 20 == 0) {
                        trim();
                        compare();
                    }
                    if (random.nextInt(150) == 0) {
                        restart();
                    }
                }
                deleteAndDrain();
                replay();
            } finally {
                machine.close();
            }
        }

        private void setUp() {
            for (String peer :
                    Stream.concat(Stream.of("boss"), WORKERS.stream()).toList()) {
                Request request = peer.equals("boss")
                        ? QueueCommands.create(
                                QUEUE, QueueModel.MAX_ATTEMPTS, QueueModel.LEASE_MS, QueueModel.BACKOFF_MS)
                        : Commands.joinGroup(QUEUE);
                apply(
                        1,
                        Stream.of(
                                        Commands.register(peer, Commands.key(peer)),
                                        Commands.open(peer, Commands.key(peer), 0),
                                        TokenCommands.submit(TokenCommands.byKey(peer), request))
                                .map(command -> new Step(
                                        command, outcome -> assertThat(outcome).isNotInstanceOf(Outcome.Refused.class)))
                                .toList());
            }
        }

        private void apply(long afterMs, List<Step> steps) {
            model.clockMs += afterMs;
            log.add(Batch.newBuilder()
                    .setFormat(Formats.NEWEST)
                    .setTimeMs(model.clockMs)
                    .addAllCommands(steps.stream().map(Step::command).toList())
                    .build());
            List<Outcome> outcomes = machine.apply(new LogPosition(1, log.size()), log.get(log.size() - 1))
                    .outcomes();
            for (int i = 0; i < steps.size(); i++) {
                steps.get(i).check().accept(outcomes.get(i));
            }
        }

        private Step step() {
            int dice = random.nextInt(100);
            if (dice < 10) {
                return send(1 + random.nextInt(8), random.nextInt(3) == 0 ? 100 + random.nextInt(1_000) : 1_000_000);
            } else if (dice < 40 || leases.isEmpty()) {
                return lease(
                        dice < 14 && !leases.isEmpty()
                                ? recentLease()
                                : new Lease(WORKERS.get(random.nextInt(WORKERS.size())), random.nextLong()),
                        1 + random.nextInt(5));
            } else if (dice < 46) {
                Lease lease = recentLease();
                return new Step(
                        QueueCommands.extend(lease.worker(), QUEUE, lease.id()),
                        outcome -> assertThat(outcome)
                                .isEqualTo(
                                        model.extend(lease)
                                                ? new Outcome.LeaseExtended(model.clockMs + QueueModel.LEASE_MS)
                                                : new Outcome.Refused(Rejection.LEASE_LOST)));
            } else if (dice < 85) {
                return settle(recentLease());
            } else if (dice < 89) {
                long first = random.nextInt(model.jobs.size() + 1);
                long last = first + random.nextInt(40);
                boolean purge = random.nextBoolean();
                return new Step(
                        QueueCommands.changeDead("boss", QUEUE, first, last, purge),
                        outcome -> assertThat(outcome)
                                .isEqualTo(new Outcome.DeadLettersChanged(model.changeDead(first, last, purge), 0)));
            }
            return tick();
        }

        private Lease recentLease() {
            List<Lease> all = List.copyOf(leases.keySet());
            return all.get(all.size() - 1 - random.nextInt(Math.min(all.size(), 8)));
        }

        private Step send(int count, long ttlMs) {
            return new Step(
                    TokenCommands.submit(TokenCommands.byKey("boss"), QueueCommands.jobs(QUEUE, count, ttlMs)),
                    outcome -> {
                        assertThat(outcome)
                                .isEqualTo(new Outcome.Executed(new Outcome.RequestResult.Sent(
                                        QUEUE, model.jobs.size() + 1L, model.clockMs, 1)));
                        model.send(count, ttlMs);
                    });
        }

        private Step lease(Lease lease, int jobsMax) {
            return new Step(QueueCommands.lease(lease.worker(), QUEUE, lease.id(), jobsMax), outcome -> {
                List<Outcome.LeasedRange> ranges = ((Outcome.Leased) outcome).jobs();
                assertThat(ranges.stream()
                                .flatMap(range -> LongStream.rangeClosed(range.first(), range.last())
                                        .mapToObj(job -> job + "#" + range.attempt())))
                        .containsExactlyElementsOf(model.lease(lease, jobsMax));
                if (!ranges.isEmpty()) {
                    leases.putIfAbsent(lease, ranges.get(0).first());
                }
            });
        }

        private Step settle(Lease lease) {
            long first = random.nextInt(6) == 0 ? 0 : Objects.requireNonNull(leases.get(lease)) + random.nextInt(3);
            QueueCommand.Result.Builder result = QueueCommands.result(
                            QueueCommand.Action.forNumber(1 + Math.max(0, random.nextInt(6) - 2)),
                            first,
                            1 + random.nextInt(3))
                    .setReason("reason " + random.nextInt(10));
            if (random.nextInt(3) == 0) {
                result.setDelayMs(100L * random.nextInt(3));
            }
            return new Step(QueueCommands.settle(lease.worker(), QUEUE, lease.id(), result), outcome -> {
                List<Long> lost = ((Outcome.JobsSettled) outcome).lost();
                for (Job job : model.jobs) {
                    if (first == 0
                            ? job.isHeldBy(lease)
                            : first <= job.sequence && job.sequence < first + result.getCount()) {
                        boolean mayBeTrimmed = mayBeTrimmed(job);
                        boolean counts = model.settle(lease, job, result.build());
                        assertThat(lost.contains(job.sequence) != counts || (counts && mayBeTrimmed))
                                .as("job %d counts: %s; lost: %s", job.sequence, counts, lost)
                                .isTrue();
                    }
                }
            });
        }

        private Step tick() {
            return new Step(
                    Commands.tick(RETENTION_MS, Long.MAX_VALUE / 2, Integer.MAX_VALUE), outcome -> model.tick());
        }

        /** Applies a whole pass in small plans. */
        private void trim() {
            TrimView.Plan plan = new TrimView.Plan(Optional.empty(), ByteString.EMPTY, false);
            do {
                plan = machine.view().trims().history(plan.next(), model.clockMs - RETENTION_MS, 5);
                plan.command()
                        .map(trim -> new Step(
                                Commands.trim(trim),
                                outcome -> assertThat(outcome).isEqualTo(new Outcome.Trimmed(true))))
                        .ifPresent(step -> apply(0, List.of(step)));
            } while (!plan.finished());
        }

        private boolean mayBeTrimmed(Job job) {
            return Set.of(State.CONFIRMED, State.FAILED, State.EXPIRED).contains(job.state)
                    && job.endedAtMs + RETENTION_MS <= model.clockMs;
        }

        private void compare() {
            StateView view = machine.view();
            Map<Long, List<String>> receipts = receipts(view);
            for (Job job : model.jobs) {
                assertThat(receipts.getOrDefault(job.sequence, List.of()))
                        .as("receipts of job %d", job.sequence)
                        .isEqualTo(job.receipts);
                Optional<QueueView.Job> found =
                        view.status("boss", QUEUE, job.sequence, false, "", 10).flatMap(StateView.MessageStatus::job);
                if (found.isPresent() || !mayBeTrimmed(job)) {
                    assertThat(found.map(status -> status.state() + " " + status.attempts()))
                            .as("job %d", job.sequence)
                            .contains(job.state + " " + job.attempts);
                }
            }
            if (!model.deleted) {
                assertThat(view.queues().summary(QUEUE).orElseThrow().counts())
                        .isEqualTo(new QueueView.Counts(
                                model.count(State.READY),
                                model.count(State.DELAYED),
                                model.count(State.LEASED),
                                model.count(State.DEAD)));
            }
            assertThat(deadLetters(view))
                    .isEqualTo(model.jobs.stream()
                            .filter(job -> job.state == State.DEAD)
                            .map(job -> job.sequence)
                            .toList());
        }

        private static List<Long> deadLetters(StateView view) {
            List<Long> dead = new ArrayList<>();
            QueueView.DeadLetterPage page;
            do {
                page = view.queues().deadLetters(QUEUE, dead.isEmpty() ? 0 : dead.get(dead.size() - 1), 3);
                page.letters().forEach(letter -> dead.add(letter.job().firstSequence()));
            } while (page.more());
            return dead;
        }

        private static Map<Long, List<String>> receipts(StateView view) {
            Map<Long, List<String>> receipts = new TreeMap<>();
            for (StateView.InboxEntry entry : view.readInbox(
                            "boss", 0, StateView.InboxFilter.ALL, 100_000, Long.MAX_VALUE)
                    .entries()) {
                StateView.ReceiptView receipt = ((StateView.InboxEntry.ReceiptEntry) entry).receipt();
                String text = receipt.state() + " " + receipt.peer() + " "
                        + receipt.failure().map(StateView.FailureView::reason).orElse("");
                LongStream.rangeClosed(receipt.fromSequence(), receipt.upToSequence())
                        .forEach(job -> receipts.computeIfAbsent(job, any -> new ArrayList<>())
                                .add(text));
            }
            return receipts;
        }

        private void restart() {
            Checkpoint checkpoint = machine.checkpoint(
                    home.resolve("checkpoints"), machine.view().applied());
            machine.close();
            machine = StateMachine.open(home.resolve("live"), checkpoint);
        }

        /** After the queue is deleted, every job ends and no row of a job or lease stays. */
        private void deleteAndDrain() {
            apply(
                    1,
                    List.of(new Step(
                            TokenCommands.submit(TokenCommands.byKey("boss"), Commands.delete(QUEUE)),
                            outcome -> model.deleted = true)));
            for (long afterMs : List.of(1L, QueueModel.LEASE_MS, RETENTION_MS, RETENTION_MS)) {
                apply(afterMs, List.of(tick()));
                trim();
                compare();
            }
            assertThat(model.jobs).allSatisfy(job -> assertThat(job.receipts).isNotEmpty());
            Checkpoint checkpoint =
                    machine.checkpoint(home.resolve("last"), machine.view().applied());
            CheckpointFiles.recreate(home.resolve("copy"));
            checkpoint.restoreTo(home.resolve("copy"));
            try (RocksStore store = RocksStore.open(home.resolve("copy"));
                    ReadSnapshot rows = store.snapshot()) {
                for (ColumnFamily family : List.of(
                        ColumnFamily.JOBS,
                        ColumnFamily.JOB_INDEX,
                        ColumnFamily.LEASES,
                        ColumnFamily.LAST_LEASES,
                        ColumnFamily.MESSAGES)) {
                    rows.scanRaw(family, new byte[0], (key, value) -> {
                        throw new AssertionError("a row stays in " + family);
                    });
                }
                assertThat(rows.get(Tables.QUEUES, KeyCodec.name(QUEUE)))
                        .extracting("bytes")
                        .isEqualTo(0L);
            }
        }

        private void replay() {
            try (StateMachine replica = StateMachine.open(home.resolve("replay"), null)) {
                for (int i = 0; i < log.size(); i++) {
                    replica.apply(new LogPosition(1, i + 1L), log.get(i));
                }
                assertThat(replica.view().digest()).isEqualTo(machine.view().digest());
            }
        }
    }
}
