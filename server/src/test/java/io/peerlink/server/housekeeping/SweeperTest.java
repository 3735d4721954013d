package io.peerlink.server.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.RecordRetentions;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.log.v1.Trim;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.Retention;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.TrimView;
import io.peerlink.statemachine.engine.StateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SweeperTest {
    private static final Duration RETENTION = Duration.ofMillis(200);
    private static final long NOW_MS = 1_000_000;
    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    private final StateMachine machine;
    private final CommandBatcher batcher = new CommandBatcher(
            this::append, ConfigLoader.load(Optional.empty(), Map.of()).raft(), () -> Instant.ofEpochMilli(NOW_MS));
    private final Sweeper sweeper;
    private long index;
    private int plansToReject;

    SweeperTest(@TempDir Path directory) {
        machine = StateMachine.open(directory, null);
        sweeper = new Sweeper(batcher, new AppliedReads(machine), uniform(RETENTION));
    }

    @AfterEach
    void close() {
        sweeper.close();
        batcher.close();
        machine.close();
    }

    @Test
    void leaderTrimsInSeveralPlansAndRepeatsARejectedOne() {
        deliverToSelf(2 * Sweep.KEYS_PER_TRIM);
        plansToReject = 2;
        sweeper.setLeading(true);

        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            batcher.appendNext();
            return storedMessages() == 0;
        });
        assertThat(plansToReject).isZero();
    }

    @Test
    void passIsSpreadOverHalfOfItsPeriodUnlessItIsOverdue() {
        long minute = TimeUnit.MINUTES.toNanos(1);
        HistorySweep sweep = new HistorySweep(uniform(Duration.ofMinutes(10)), 0);
        TrimView.Plan unfinished = new TrimView.Plan(Optional.empty(), ByteString.EMPTY, false);
        sweep.plan(machine.view(), 0);
        for (int step = 1; step < 100; step++) {
            sweep.advance(unfinished, step);
        }
        sweep.advance(new TrimView.Plan(Optional.empty(), ByteString.EMPTY, true), 100);
        assertThat(sweep.dueNanos()).isEqualTo(minute);

        sweep.plan(machine.view(), minute);
        sweep.advance(unfinished, minute);
        assertThat(sweep.dueNanos()).isEqualTo(minute + minute / 2 / 100);
        assertThat(sweep.overdueNanos(2 * minute)).isZero();

        sweep.advance(unfinished, 3 * minute);
        assertThat(sweep.dueNanos()).isEqualTo(3 * minute);
        assertThat(sweep.overdueNanos(3 * minute)).isEqualTo(minute);
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "10, 10", "60, 10", "600, 60", "604800, 3600"})
    void passesAreTenSecondsApartUnlessTheRetentionIsShorter(long retentionSeconds, long periodSeconds) {
        assertThat(new HistorySweep(uniform(Duration.ofSeconds(retentionSeconds)), 0).periodNanos())
                .isEqualTo(TimeUnit.SECONDS.toNanos(periodSeconds));
    }

    @Test
    void defaultDeletesNothingThatARecordedRetentionKeeps() {
        Retention defaults = ConfigLoader.load(Optional.empty(), Map.of()).retention();
        deliverToSelf(1);
        RecordRetentions.Builder record = RecordRetentions.newBuilder();
        record.addRetentionsBuilder()
                .setKey("retention.history")
                .setMs(Duration.ofDays(3650).toMillis());
        apply(Duration.ofDays(8).toMillis(), Command.newBuilder().setRecordRetentions(record));

        new HistorySweep(defaults, 0).plan(machine.view(), 0).command().ifPresent(this::apply);
        assertThat(storedMessages()).isOne();

        Retention set = ConfigLoader.load(Optional.empty(), Map.of("PEERLINK_RETENTION_HISTORY", "7d"))
                .retention();
        new HistorySweep(set, 0).plan(machine.view(), 0).command().ifPresent(this::apply);
        assertThat(storedMessages()).isZero();
    }

    private void apply(Trim trim) {
        apply(NOW_MS, Command.newBuilder().setTrim(trim));
    }

    private static Retention uniform(Duration time) {
        return new Retention(time, time, time, time, time, time, time, Set.of());
    }

    private int storedMessages() {
        return machine.view()
                .history("ann", "ann~ann", 0, 1)
                .orElseThrow()
                .messages()
                .size();
    }

    /** Delivers each message in its own run, and then advances the clock beyond the retention. */
    private void deliverToSelf(int messages) {
        apply(
                1,
                Command.newBuilder()
                        .setRegisterPeer(
                                RegisterPeer.newBuilder().setName("ann").setPublicKey(KEY)));
        apply(
                1,
                Command.newBuilder()
                        .setOpenSession(OpenSession.newBuilder().setPeer("ann").setPublicKey(KEY)));
        for (int sequence = 1; sequence <= messages; sequence++) {
            SendMessage.Builder message =
                    SendMessage.newBuilder().setTo("ann").setTtlMs(10 * NOW_MS).addBodies(KEY);
            apply(
                    1,
                    Command.newBuilder()
                            .setSessionRequests(SessionRequests.newBuilder()
                                    .setPeer("ann")
                                    .setIncarnation(1)
                                    .setFirstSequence(sequence)
                                    .addRequests(Request.newBuilder().setSendMessage(message))));
        }
        Command.Builder confirmation = Command.newBuilder()
                .setAdvanceCursor(AdvanceCursor.newBuilder().setPeer("ann").setInboxSequence(messages));
        apply(1, confirmation);
        apply(NOW_MS, confirmation);
        assertThat(storedMessages()).isEqualTo(1);
    }

    private List<Outcome> apply(long timeMs, Command.Builder command) {
        Batch entry = Batch.newBuilder()
                .setFormat(Formats.NEWEST)
                .setTimeMs(timeMs)
                .addCommands(command)
                .build();
        return machine.apply(new LogPosition(1, ++index), entry).outcomes();
    }

    private CompletableFuture<AppendResult> append(Batch batch) {
        assertThat(batch.getCommandsCount()).as("plans in flight").isEqualTo(1);
        Command.Builder command = batch.getCommands(0).toBuilder();
        if (plansToReject > 0) {
            plansToReject--;
            command.getTrimBuilder().setNumber(0);
        }
        return CompletableFuture.completedFuture(
                new AppendResult.Applied(apply(NOW_MS, command), CompletableFuture.completedFuture(null)));
    }
}
