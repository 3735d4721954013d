package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Trim;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** Makes real trim plans for {@link ModelTest}, and then delays, repeats and drops them. */
final class UnreliableSweeper {
    private static final int WAITING_MAX = 4;

    private final Random random;
    private final Model model;
    private final StateView view;
    private final List<Trim> waiting = new ArrayList<>();
    private ByteString position = ByteString.EMPTY;

    UnreliableSweeper(long seed, Model model, StateView view) {
        this.random = new Random(-seed);
        this.model = model;
        this.view = view;
    }

    /** May make a plan, and may insert earlier plans between the commands of the next entry. */
    Batch addTo(Batch batch) {
        if (random.nextInt(3) == 0) {
            plan().ifPresent(waiting::add);
        }
        Batch.Builder entry = batch.toBuilder();
        while (!waiting.isEmpty() && random.nextInt(3) == 0) {
            int chosen = random.nextInt(waiting.size());
            Trim trim = random.nextInt(4) == 0 ? waiting.get(chosen) : waiting.remove(chosen);
            entry.addCommands(random.nextInt(entry.getCommandsCount() + 1), Commands.trim(trim));
        }
        if (waiting.size() > WAITING_MAX) {
            waiting.remove(0);
        }
        return entry.build();
    }

    private Optional<Trim> plan() {
        if (random.nextInt(4) == 0) {
            return view.trims().expiries(ByteString.EMPTY, 1_000, keysMax()).command();
        }
        TrimView.Plan plan = history(position, cutoffMs());
        position = plan.next();
        return plan.command();
    }

    /** Applies a whole pass without delays, and asserts that it leaves nothing due. */
    void completePass(Consumer<Batch> log) {
        long cutoffMs = cutoffMs();
        // The first pass may only finish a check that a dropped plan interrupted.
        for (int pass = 0; pass < 2; pass++) {
            TrimView.Plan plan = new TrimView.Plan(Optional.empty(), ByteString.EMPTY, false);
            while (!plan.finished()) {
                plan = history(plan.next(), cutoffMs);
                plan.command()
                        .ifPresent(trim -> log.accept(Batch.newBuilder()
                                .setFormat(Formats.NEWEST)
                                .addCommands(Commands.trim(trim))
                                .build()));
            }
        }
        model.trims.assertNothingDue(cutoffMs);
    }

    private TrimView.Plan history(ByteString from, long cutoffMs) {
        TrimView.Plan plan = view.trims().history(from, cutoffMs, keysMax());
        plan.command().ifPresent(trim -> model.trims.assertDue(trim, cutoffMs));
        return plan;
    }

    private long cutoffMs() {
        return view.clockMs() - random.nextInt(6) * 500L;
    }

    private int keysMax() {
        return random.nextBoolean() ? 1 + random.nextInt(6) : 500;
    }
}
