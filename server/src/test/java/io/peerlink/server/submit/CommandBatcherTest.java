package io.peerlink.server.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.NetworkDelay;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class CommandBatcherTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_234_567);
    private static final String PEER = "p";

    private final HeldLog log = new HeldLog();
    private final List<String> reported = new CopyOnWriteArrayList<>();
    private CommandBatcher batcher = batcher(Map.of("PEERLINK_RAFT_BATCHES_IN_FLIGHT", "2"));

    @AfterEach
    void close() {
        batcher.close();
    }

    @Test
    void idleBatcherSendsABatchOfOneAtOnce() {
        batcher.submit(PEER, command(1), new Recorder(1));

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1));
        assertThat(log.batches.peek().getTimeMs()).isEqualTo(NOW.toEpochMilli());
        assertThat(log.batches.peek().getFormat()).isEqualTo(Formats.NEWEST);
    }

    @Test
    void smallBatchWaitsForEntryInFlight() {
        batcher.submit(PEER, command(1), new Recorder(1));
        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1));
        batcher.submit(PEER, command(2), new Recorder(2));
        batcher.submit(PEER, command(3), new Recorder(3));
        assertThat(batcher.appendNext()).isFalse();

        log.completeNext();

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 2));
    }

    @Test
    void smallBatchWaitsOnlyForTheIntervalIfTheMajorityIsDistant() {
        log.delay = new NetworkDelay(TimeUnit.MILLISECONDS.toNanos(80));
        batcher.close();
        batcher = new CommandBatcher(
                log, ConfigLoader.load(Optional.empty(), Map.of()).raft(), InstantSource.system());
        batcher.start((fault, reason, cause) -> {});

        for (int number = 1; number <= 3; number++) {
            int expected = number;
            batcher.submit(PEER, command(number), new Recorder(number));
            await().untilAsserted(() -> assertThat(log.sizes()).hasSize(expected));
        }
        assertThat(batcher.load().entriesInFlight()).isEqualTo(3);
    }

    @Test
    void outcomesAreReportedBeforeEntryIsDone() {
        batcher.submit(PEER, command(1), new Recorder(1));
        CompletableFuture<Void> done = new CompletableFuture<>();
        log.completeNext(done);
        await().untilAsserted(() -> assertThat(reported).containsExactly("1"));
        batcher.submit(PEER, command(2), new Recorder(2));
        assertThat(batcher.load().entriesInFlight()).isEqualTo(1);
        assertThat(batcher.appendNext()).isFalse();

        done.complete(null);

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 1));
        log.completeNext();
        await().untilAsserted(() -> assertThat(reported).containsExactly("1", "2"));
        await().untilAsserted(() -> assertThat(batcher.load().unsettledBytes()).isZero());
    }

    @Test
    void listenersWithSameExecutorAreCalledInOneTask() {
        List<Runnable> tasks = new CopyOnWriteArrayList<>();
        Executor target = tasks::add;
        batcher.submit(
                PEER,
                List.of(
                        new Submission(command(1), new Recorder(1, target)),
                        new Submission(command(2), new Recorder(2)),
                        new Submission(command(3), new Recorder(3, target))));

        log.completeNext();

        await().untilAsserted(() -> assertThat(reported).containsExactly("2"));
        await().untilAsserted(() -> assertThat(tasks).hasSize(1));
        tasks.get(0).run();
        assertThat(reported).containsExactly("2", "1", "3");
    }

    @Test
    void loneSenderAfterLargeGroupIsStillSubmitted() {
        batcher.submit(PEER, request(), new Recorder(0));
        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1));
        for (int number = 1; number <= 30; number++) {
            batcher.submit("p" + number, request(), new Recorder(number));
        }
        log.completeNext();
        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 30));
        log.completeNext();

        batcher.submit(PEER, request(), new Recorder(31));

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 30, 1));
    }

    @Test
    void slowCommitsMakeNextBatchLinger() {
        // Retry, because a long pause of the test's thread lets the first command be submitted alone.
        await().pollDelay(Duration.ZERO).until(() -> {
            for (int entry = 0; entry < 10; entry++) {
                appendOne();
                LockSupport.parkNanos(2 * AdaptiveLinger.LATENCY_NANOS_MAX);
                log.complete();
            }
            appendOne();
            log.complete();
            batcher.submit(PEER, command(1), new Recorder(1));
            LockSupport.parkNanos(AdaptiveLinger.LATENCY_NANOS_MAX / 10);
            batcher.submit(PEER, command(2), new Recorder(2));
            log.completeNext();
            boolean together = log.sizes().contains(2);
            if (!together) {
                log.completeNext();
            }
            return together;
        });
    }

    private void appendOne() {
        int before = log.batches.size();
        batcher.submit(PEER, command(0), new Recorder(0));
        while (log.batches.size() == before) {
            Thread.onSpinWait();
        }
    }

    @Test
    void largeBatchIsPipelined() {
        batcher.submit(PEER, command(1), new Recorder(1));
        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1));
        batcher.submit(PEER, command(2), new Recorder(2));
        batcher.submit(PEER, large(CommandBatcher.PIPELINE_BYTES_MIN), new Recorder(3));

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 2));
    }

    @Test
    void commandsPileUpWhileTheWindowIsFull() {
        fillWindow();
        for (int number = 3; number <= 12; number++) {
            batcher.submit(PEER, command(number), new Recorder(number));
        }
        batcher.submit(PEER, large(CommandBatcher.PIPELINE_BYTES_MIN), new Recorder(13));
        assertThat(batcher.appendNext()).isFalse();
        assertThat(log.sizes()).containsExactly(1, 1);

        log.completeNext();

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 1, 11));
        log.completeNext();
        log.completeNext();
        await().untilAsserted(() -> assertThat(reported)
                .containsExactly("1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13"));
    }

    @Test
    void batchIsClosedAtItsLimitOfCommands() {
        batcher.close();
        batcher = batcher(Map.of("PEERLINK_RAFT_BATCHES_IN_FLIGHT", "2", "PEERLINK_RAFT_BATCH_COMMANDS", "4"));
        fillWindow();
        for (int number = 3; number <= 12; number++) {
            batcher.submit(PEER, command(number), new Recorder(number));
        }

        log.completeNext();
        log.completeNext();

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 1, 4, 4));
    }

    @Test
    void groupedCommandsAreNeverSplit() {
        batcher.close();
        batcher = batcher(Map.of("PEERLINK_RAFT_BATCHES_IN_FLIGHT", "2", "PEERLINK_RAFT_BATCH_COMMANDS", "4"));
        fillWindow();
        for (int number = 3; number <= 5; number++) {
            batcher.submit(PEER, command(number), new Recorder(number));
        }
        batcher.submit(
                PEER,
                List.of(new Submission(command(6), new Recorder(6)), new Submission(command(7), new Recorder(7))));
        batcher.submit(PEER, command(8), new Recorder(8));

        log.completeNext();
        log.completeNext();

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 1, 5));
        log.completeNext();
        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 1, 5, 1));
    }

    @Test
    void batchIsClosedAtItsLimitOfBytes() {
        batcher.close();
        batcher = batcher(Map.of("PEERLINK_RAFT_BATCHES_IN_FLIGHT", "2", "PEERLINK_RAFT_BATCH_BYTES", "1024"));
        fillWindow();
        for (int number = 3; number <= 14; number++) {
            batcher.submit(PEER, command(number), new Recorder(number));
        }

        log.completeNext();
        log.completeNext();

        await().untilAsserted(() -> assertThat(log.sizes()).hasSize(4));
        assertThat(log.sizes().get(2)).isBetween(2, 6);
    }

    @Test
    void unknownResultReachesEveryCommandOfTheBatch() {
        batcher.submit(PEER, command(1), new Recorder(1));
        await().untilAsserted(() -> assertThat(log.sizes()).hasSize(1));

        log.results.remove().complete(new CommandLog.AppendResult.Unknown("gone", Optional.of("other:1")));

        await().untilAsserted(() -> assertThat(reported).containsExactly("1 unknown gone other:1"));
    }

    @Test
    void failedEntryAlsoFailsQueuedCommands() {
        batcher.submit(PEER, command(1), new Recorder(1));
        await().untilAsserted(() -> assertThat(log.sizes()).hasSize(1));
        batcher.submit(PEER, command(2), new Recorder(2));

        log.results.remove().complete(new CommandLog.AppendResult.Unknown("gone", Optional.empty()));

        await().untilAsserted(() -> assertThat(reported).containsExactly("1 unknown gone ", "2 unknown gone "));
        batcher.submit(PEER, command(3), new Recorder(3));
        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(1, 1));
    }

    @Test
    void pausedReaderResumesWhenQueueHasRoom() {
        batcher.close();
        batcher = batcher(Map.of("PEERLINK_RAFT_BATCHES_IN_FLIGHT", "1", "PEERLINK_RAFT_WAITING_BYTES", "1 MiB"));
        AtomicInteger reads = new AtomicInteger();
        batcher.submit(PEER, large(1_200_000), new Recorder(1));
        await().untilAsserted(() -> assertThat(log.sizes()).hasSize(1));

        batcher.whenRoom(PEER, reads::incrementAndGet);
        assertThat(reads).hasValue(0);
        log.completeNext();

        await().untilAsserted(() -> assertThat(reads).hasValue(1));
        batcher.whenRoom(PEER, reads::incrementAndGet);
        assertThat(reads).hasValue(2);
    }

    @Test
    void pausesOnlyTheFloodingSource() {
        batcher.close();
        batcher = batcher(Map.of("PEERLINK_RAFT_WAITING_BYTES", "1 MiB"));
        AtomicInteger reads = new AtomicInteger();
        batcher.submit(PEER, large(600_000), new Recorder(1));
        await().untilAsserted(() -> assertThat(log.sizes()).hasSize(1));

        batcher.whenRoom(PEER, reads::incrementAndGet);
        assertThat(reads).as("the source holds more than the free bytes").hasValue(0);
        batcher.whenRoom("other", reads::incrementAndGet);
        assertThat(reads).hasValue(1);
        log.completeNext();

        await().untilAsserted(() -> assertThat(reads).hasValue(2));
    }

    @Test
    void closeReportsUnknownOutcomeForQueuedCommands() {
        fillWindow();
        batcher.submit(PEER, command(3), new Recorder(3));

        batcher.close();

        await().untilAsserted(() -> assertThat(reported).containsExactly("3 unknown the router is shutting down "));
        batcher.submit(PEER, command(4), new Recorder(4));
        assertThat(reported).hasSize(2);
    }

    @Test
    void submitThreadEndsTheWaitOfAConfirmation() {
        AtomicReference<Instant> now = new AtomicReference<>(NOW);
        batcher.close();
        batcher = new CommandBatcher(
                log, ConfigLoader.load(Optional.empty(), Map.of()).raft(), now::get);
        for (int number = 1; number <= 50; number++) {
            batcher.submit("p" + number, command(number), new Recorder(number));
        }
        batcher.start(FatalFault::halt);
        log.completeNext();
        batcher.submitConfirmation(PEER, command(51), new Recorder(51), 30);
        assertThat(batcher.load().commands()).isZero();

        now.set(NOW.plusMillis(30));

        await().untilAsserted(() -> assertThat(log.sizes()).containsExactly(50, 1));
    }

    private void fillWindow() {
        batcher.submit(PEER, command(1), new Recorder(1));
        await().untilAsserted(() -> assertThat(log.sizes()).hasSize(1));
        batcher.submit(PEER, large(CommandBatcher.PIPELINE_BYTES_MIN), new Recorder(2));
        await().untilAsserted(() -> assertThat(log.sizes()).hasSize(2));
    }

    private CommandBatcher batcher(Map<String, String> environment) {
        ServerConfig config = ConfigLoader.load(Optional.empty(), environment);
        CommandBatcher started = new CommandBatcher(log, config.raft(), () -> NOW);
        started.start(FatalFault::halt);
        return started;
    }

    private static Command command(long number) {
        return Command.newBuilder()
                .setAdvanceCursor(AdvanceCursor.newBuilder().setPeer("p").setInboxSequence(number))
                .build();
    }

    private static Command request() {
        return Command.newBuilder()
                .setSessionRequests(SessionRequests.getDefaultInstance())
                .build();
    }

    private static Command large(int bytes) {
        return Command.newBuilder()
                .setAdvanceCursor(AdvanceCursor.newBuilder().setPeer("p".repeat(bytes)))
                .build();
    }

    /** A log that applies an entry only when the test completes it. */
    private static final class HeldLog implements CommandLog {
        private final ConcurrentLinkedQueue<Batch> batches = new ConcurrentLinkedQueue<>();
        private final ConcurrentLinkedQueue<CompletableFuture<AppendResult>> results = new ConcurrentLinkedQueue<>();
        private final ConcurrentLinkedQueue<Batch> open = new ConcurrentLinkedQueue<>();
        private volatile NetworkDelay delay = NetworkDelay.NONE;

        @Override
        public CompletableFuture<AppendResult> append(Batch batch) {
            CompletableFuture<AppendResult> result = new CompletableFuture<>();
            results.add(result);
            open.add(batch);
            batches.add(batch);
            return result;
        }

        @Override
        public NetworkDelay networkDelay() {
            return delay;
        }

        private List<Integer> sizes() {
            return batches.stream().map(Batch::getCommandsCount).toList();
        }

        private void completeNext() {
            completeNext(CompletableFuture.completedFuture(null));
        }

        private void completeNext(CompletableFuture<Void> done) {
            await().until(() -> !results.isEmpty());
            complete(done);
        }

        private void complete() {
            complete(CompletableFuture.completedFuture(null));
        }

        private void complete(CompletableFuture<Void> done) {
            List<Outcome> outcomes = new ArrayList<>();
            for (Command command : open.remove().getCommandsList()) {
                outcomes.add(
                        new Outcome.CursorAdvanced(command.getAdvanceCursor().getInboxSequence()));
            }
            results.remove().complete(new AppendResult.Applied(outcomes, done));
        }
    }

    private final class Recorder implements OutcomeCallback {
        private final int number;
        private final Executor target;

        private Recorder(int number) {
            this(number, DIRECT);
        }

        private Recorder(int number, Executor target) {
            this.number = number;
            this.target = target;
        }

        @Override
        public Executor executor() {
            return target;
        }

        @Override
        public void onOutcome(Outcome outcome) {
            reported.add(String.valueOf(number));
        }

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {
            reported.add(number + " unknown " + reason + " " + leaderAddress.orElse(""));
        }
    }
}
