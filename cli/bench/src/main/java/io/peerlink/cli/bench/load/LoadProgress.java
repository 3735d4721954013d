package io.peerlink.cli.bench.load;

import java.io.PrintStream;
import java.util.Locale;
import java.util.function.LongConsumer;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;

/** Shows a run's progress: as a bar on a terminal, and otherwise as one line per second. */
sealed interface LoadProgress extends LongConsumer, AutoCloseable {
    /** Receives the event count of each second, including the warm-up. */
    @Override
    void accept(long count);

    @Override
    void close();

    /** Creates a display on standard error. {@code terminal} is true if that stream is a terminal. */
    static LoadProgress of(boolean enabled, boolean terminal, Workload plan) {
        return of(enabled, terminal, plan, System.err);
    }

    static LoadProgress of(boolean enabled, boolean terminal, Workload plan, PrintStream to) {
        if (!enabled) {
            return new Silent();
        }
        return terminal ? new Bar(plan, to) : new Lines(to);
    }

    record Silent() implements LoadProgress {
        @Override
        public void accept(long count) {}

        @Override
        public void close() {}
    }

    /** Prints one line per second. */
    record Lines(PrintStream to) implements LoadProgress {
        @Override
        public void accept(long count) {
            to.println(count + " in the last second");
        }

        @Override
        public void close() {}
    }

    /** Shows a progress bar that advances once per second. */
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
