package io.peerlink.cli.bench.load;

import java.io.PrintStream;
import java.util.Locale;
import java.util.function.LongConsumer;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/** Tells the person who waits how far a run is, a bar on a terminal, else a line for each second. */
sealed interface LoadProgress extends LongConsumer, AutoCloseable {
    /** Told once a second, warm-up included, how many happened in that second. */
    @Override
    void accept(long count);

    @Override
    void close();

    /** On standard error; {@code terminal}: whether that is one. */
    static LoadProgress of(boolean wanted, boolean terminal, Workload plan) {
        return of(wanted, terminal, plan, System.err);
    }

    static LoadProgress of(boolean wanted, boolean terminal, Workload plan, PrintStream to) {
        if (!wanted) {
            return new Silent();
        }
        return terminal ? new Bar(plan, to) : new Lines(to);
    }

    /** Nobody wants to know. */
    record Silent() implements LoadProgress {
        @Override
        public void accept(long count) {}

        @Override
        public void close() {}
    }

    /** A line each. */
    record Lines(PrintStream to) implements LoadProgress {
        @Override
        public void accept(long count) {
            to.println(count + " in the last second");
        }

        @Override
        public void close() {}
    }

    /** A bar in seconds. */
    final class Bar implements LoadProgress {
        private static final int COLUMNS = 100;
        private final ProgressBar bar;

        private Bar(Workload plan, PrintStream to) {
            bar = new ProgressBarBuilder()
                    .setTaskName(plan.shape().name().toLowerCase(Locale.ROOT))
                    .setInitialMax(
                            plan.warmUp().toSeconds() + Math.max(1, plan.time().toSeconds()))
                    .setUnit(" s", 1)
                    .setStyle(ProgressBarStyle.ASCII)
                    .setConsumer(new ConsoleProgressBarConsumer(to, COLUMNS))
                    .build();
        }

        @Override
        public void accept(long count) {
            bar.setExtraMessage(String.format(Locale.ROOT, " %,d/s", count));
            bar.step();
        }

        @Override
        public void close() {
            bar.close();
        }
    }
}
