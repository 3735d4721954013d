package io.peerlink.benchmarks.costs;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Tick;
import io.peerlink.statemachine.ApplyResult;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.TrimView;
import io.peerlink.statemachine.engine.StateMachine;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Does a leader's work on one thread and a simulated clock: it applies entries, reads inboxes, ticks and sweeps. */
final class SimulatedLeader {
    private static final int ROWS_PER_TICK = 300;
    private static final int KEYS_PER_TRIM = 500;
    private static final long EXPIRY_AHEAD_MS = 10_000;
    private static final long SWEEP_SECONDS_MIN = 10;
    private static final long SWEEP_SECONDS_MAX = 3_600;

    private final StateMachine machine;
    private final int format;
    private final Duration retention;
    private final boolean pushes;
    private final CostMeter commands;
    private final CostMeter deletions;
    private final CostMeter reads;
    private final CostMeter plans;
    private final CostMeter pages;
    private final Map<String, Long> pushedUpTo = new HashMap<>();
    private ByteString expiryPosition = ByteString.EMPTY;
    private long index;
    private long second = 1;

    /** @param pushes whether the recipients are online, so that the leader reads their inboxes */
    SimulatedLeader(StateMachine machine, int format, Duration retention, boolean pushes) {
        this.machine = machine;
        this.format = format;
        this.retention = retention;
        this.pushes = pushes;
        this.index = Math.max(0, machine.view().applied().index());
        this.commands = new CostMeter("Apply thread: sends and confirmations", machine);
        this.deletions = new CostMeter("Apply thread: ticks and trims", machine);
        this.reads = new CostMeter("Leader: inbox reads", machine);
        this.plans = new CostMeter("Leader: trim plans", machine);
        this.pages = new CostMeter("Leader: history pages", machine);
    }

    long applyNanos() {
        return commands.nanos() + deletions.nanos();
    }

    List<CostMeter> meters() {
        return List.of(commands, deletions, reads, plans, pages);
    }

    /** Applies an entry at this offset in the current second, and returns the inboxes that grew. */
    List<Effect.InboxAppended> apply(List<Command> entry, long offsetMs) {
        List<Effect.InboxAppended> appends = apply(commands, entry, offsetMs).effects().stream()
                .filter(Effect.InboxAppended.class::isInstance)
                .map(Effect.InboxAppended.class::cast)
                .toList();
        if (pushes) {
            reads.measure(() -> appends.stream().map(this::read).toList());
        }
        return appends;
    }

    private StateView.InboxPage read(Effect.InboxAppended append) {
        long after = pushedUpTo.getOrDefault(append.peer(), 0L);
        pushedUpTo.put(append.peer(), append.head());
        return machine.view().continueInbox(append.peer(), after, StateView.InboxFilter.ALL, 500, 256 * 1_024);
    }

    void readHistory(String conversation) {
        pages.measure(
                () -> machine.view().history(Conversations.sides(conversation).get(0), conversation, 0, 20));
    }

    /** Ticks, and runs the sweeps that are due. */
    void endSecond() {
        machine.adjustBlobCollection();
        second++;
        Command tick = Command.newBuilder()
                .setTick(Tick.newBuilder()
                        .setHistoryRetentionMs(retention.toMillis())
                        .setIncarnationRetentionMs(Duration.ofDays(30).toMillis())
                        .setRowsMax(ROWS_PER_TICK))
                .build();
        Outcome outcome;
        do {
            outcome = apply(deletions, List.of(tick), 0).outcomes().get(0);
        } while (outcome instanceof Outcome.Ticked ticked && ticked.workLeft());

        TrimView trims = machine.view().trims();
        expiryPosition = sweep(expiryPosition, from -> trims.expiries(from, EXPIRY_AHEAD_MS, KEYS_PER_TRIM));
        if (second % Math.max(SWEEP_SECONDS_MIN, Math.min(SWEEP_SECONDS_MAX, retention.toSeconds() / 10)) == 0) {
            long cutoffMs = machine.view().clockMs() - retention.toMillis();
            sweep(ByteString.EMPTY, from -> trims.history(from, cutoffMs, KEYS_PER_TRIM));
        }
    }

    private ByteString sweep(ByteString start, Function<ByteString, TrimView.Plan> planner) {
        ByteString position = start;
        for (boolean finished = false; !finished; ) {
            ByteString from = position;
            TrimView.Plan plan = plans.measure(() -> planner.apply(from));
            plan.command()
                    .ifPresent(trim -> apply(
                            deletions,
                            List.of(Command.newBuilder().setTrim(trim).build()),
                            0));
            position = plan.next();
            finished = plan.finished();
        }
        return position;
    }

    private ApplyResult apply(CostMeter meter, List<Command> entry, long offsetMs) {
        LogPosition position =
                new LogPosition(Math.max(1, machine.view().applied().term()), ++index);
        Batch batch = Batch.newBuilder()
                .setFormat(format)
                .setTimeMs(1_000 * second + offsetMs)
                .addAllCommands(entry)
                .build();
        return meter.measure(() -> machine.apply(position, batch));
    }
}
