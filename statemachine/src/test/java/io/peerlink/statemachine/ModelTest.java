package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Batch;
import io.peerlink.state.v1.AppliedRecord;
import io.peerlink.statemachine.Outcome.RequestRun;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs random command sequences against the model, and then replays the same log. {@code -Dpeerlink.seed=N} repeats one sequence. */
final class ModelTest {

    private static final int BATCHES = 300;
    private static final int BATCHES_BETWEEN_COMPARISONS = 40;
    private static final int BATCHES_BETWEEN_FLUSHES = 7;

    @TempDir
    Path directory;

    @TestFactory
    List<DynamicTest> behavesAsTheModelAndReplaysToTheSameTables() {
        return Seeds.first(12, 40)
                .mapToObj(seed -> DynamicTest.dynamicTest("-Dpeerlink.seed=" + seed, () -> runSeed(seed)))
                .toList();
    }

    private void runSeed(long seed) throws IOException {
        Path home = directory.resolve(Long.toString(seed));
        Model model = new Model();
        Generator generator = new Generator(seed, model);
        Random random = new Random(seed);
        int checkpointAt = random.nextInt(BATCHES);
        // A quarter of the seeds begin in the released format, in which ticks trim.
        int raiseAt = seed % 4 == 1 ? random.nextInt(BATCHES) : 0;
        List<Batch> log = new ArrayList<>();
        StateDigest digest;
        Checkpoint checkpoint = null;
        RocksStore store = RocksStore.open(Files.createDirectories(home.resolve("live")));
        try (StateMachine machine = StateMachine.wrap(store)) {
            ModelComparison comparison = new ModelComparison(model, machine.view());
            UnreliableSweeper sweeper = new UnreliableSweeper(seed, model, machine.view());
            for (int i = 0; i < BATCHES; i++) {
                Batch batch = sweeper.addTo(generator.batch(i < raiseAt ? Formats.QUEUES_AND_CHAT : Formats.NEWEST));
                List<Effect> effects = apply(batch, log, machine, model);
                if (i == checkpointAt) {
                    checkpoint = machine.checkpoint(
                            home.resolve("checkpoints"), machine.view().applied());
                }
                // For odd seeds, rows stay in the write buffer for several entries.
                if (seed % 2 == 0 || i % BATCHES_BETWEEN_FLUSHES == 0) {
                    assertSameFromTables(machine.view(), store, effects);
                }
                if (i % BATCHES_BETWEEN_COMPARISONS == 0 || i == BATCHES - 1) {
                    comparison.compareAll();
                    if (i >= raiseAt) {
                        sweeper.completePass(trim -> apply(trim, log, machine, model));
                    }
                }
            }
            digest = machine.view().digest();
        }
        assertThat(replay(home.resolve("replay"), null, log, 0)).isEqualTo(digest);
        assertThat(checkpoint).isNotNull();
        if (checkpoint != null) {
            checkpoint.verify();
            assertThat(replay(
                            home.resolve("restored"),
                            checkpoint,
                            log,
                            (int) checkpoint.position().index() + 1))
                    .isEqualTo(digest);
        }
    }

    private static List<Effect> apply(Batch batch, List<Batch> log, StateMachine machine, Model model) {
        int index = log.size();
        log.add(batch);
        List<Outcome> decided = new ArrayList<>();
        ApplyResult result = machine.apply(position(index), batch, decided::addAll);
        assertThat(decided).isEqualTo(result.outcomes());
        assertThat(unrolled(withoutSignals(result), batch))
                .as("entry %d", index)
                .isEqualTo(unrolled(model.apply(batch), batch));
        return result.effects();
    }

    /** Asserts that inbox pages are the same from the write buffer and from RocksDB. */
    private static void assertSameFromTables(StateView view, RocksStore store, List<Effect> effects) {
        List<InboxPage> buffered = pages(view, effects);
        store.flush();
        // Writing one more buffer evicts the entry from the recent changes. The row keeps its value.
        Transaction transaction = store.begin();
        AppliedRecord applied = Objects.requireNonNull(transaction.get(Tables.APPLIED, Tables.appliedKey()));
        transaction.commit(Tables.APPLIED, Tables.appliedKey(), checksums -> applied);
        store.flush();
        assertThat(pages(view, effects)).isEqualTo(buffered);
    }

    private static List<InboxPage> pages(StateView view, List<Effect> effects) {
        List<InboxPage> pages = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.InboxAppended appended) {
                for (long lag : List.of(0L, 1L, 3L, 10L, appended.head())) {
                    for (InboxFilter filter : InboxFilter.values()) {
                        pages.add(view.readInbox(
                                appended.peer(), Math.max(0, appended.head() - lag), filter, 5, Long.MAX_VALUE));
                    }
                }
            }
        }
        return pages;
    }

    /** Replays the log like a follower. Only ticks write the buffer, so other rows reach RocksDB than in the first run. */
    private static StateDigest replay(Path live, @Nullable Checkpoint checkpoint, List<Batch> log, int from) {
        try (StateMachine machine = StateMachine.open(live, checkpoint)) {
            for (int i = from; i < log.size(); i++) {
                machine.apply(position(i), log.get(i));
            }
            return machine.view().digest();
        }
    }

    private static LogPosition position(int index) {
        return new LogPosition(1 + index / 50, index);
    }

    /** Normalizes a result to one run per request, and ignores the outcomes of bounded ticks, which the model lacks. */
    private static ApplyResult unrolled(ApplyResult result, Batch batch) {
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < result.outcomes().size(); i++) {
            Outcome outcome = result.outcomes().get(i);
            boolean bounded = batch.getCommands(i).hasTick()
                    && batch.getCommands(i).getTick().getRowsMax() < Integer.MAX_VALUE;
            if (outcome instanceof Outcome.Settled settled) {
                List<RequestRun> runs = new ArrayList<>();
                settled.runs().forEach(run -> unroll(run, runs));
                outcomes.add(new Outcome.Settled(runs));
            } else {
                outcomes.add(bounded ? new Outcome.Ticked(false) : outcome);
            }
        }
        // The model has no connections and no waits for replies.
        return new ApplyResult(
                outcomes,
                result.effects().stream()
                        .filter(effect ->
                                !(effect instanceof Effect.RequestsAnswered || effect instanceof Effect.AccessEnded))
                        .toList());
    }

    private static void unroll(RequestRun run, List<RequestRun> runs) {
        for (int i = 0; i < run.count(); i++) {
            Outcome.RequestResult result = run.result();
            if (result instanceof Outcome.RequestResult.Sent sent) {
                result = new Outcome.RequestResult.Sent(
                        sent.conversation(), sent.firstMessageSequence() + i, sent.sentAtMs(), sent.recipients());
            }
            runs.add(new RequestRun(run.firstSequence() + i, 1, result));
        }
    }

    private static ApplyResult withoutSignals(ApplyResult result) {
        return new ApplyResult(
                result.outcomes(),
                result.effects().stream()
                        .filter(effect -> !(effect instanceof Effect.GroupChanged
                                || effect instanceof Effect.BlockChanged
                                || effect instanceof Effect.Trimmed))
                        .toList());
    }
}
