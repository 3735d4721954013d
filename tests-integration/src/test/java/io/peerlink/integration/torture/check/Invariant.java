package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import java.util.function.Supplier;

/**
 * A property that must hold. It sees each event before the ledger does, and the complete ledger at the end. Every invariant runs in O(n log
 * n) for n events.
 */
abstract class Invariant {
    /** The column of the verdict line in which a violation is counted. */
    enum Column {
        LOST,
        DOUBLED,
        OUT_OF_ORDER,
        UNTRUTHFUL,
        DIVERGED,
        /** Not counted in a column. The violation has its own line. */
        OTHER
    }

    private final String name;
    private final Column column;
    private long violations;
    private String example = "";

    Invariant(String name, Column column) {
        this.name = name;
        this.column = column;
    }

    /** Returns the invariant's name, such as {@code I5 FIFO}. */
    final String name() {
        return name;
    }

    final Column column() {
        return column;
    }

    final long violations() {
        return violations;
    }

    /** The first violation found. */
    final String example() {
        return example;
    }

    final void violated(Supplier<String> how) {
        if (violations++ == 0) {
            example = how.get();
        }
    }

    void on(Event event, Ledger before) {}

    void atEnd(Ledger ledger) {}

    /** Returns true if the verdict depends on work that only a finished run completes. An aborted run then skips {@link #atEnd}. */
    boolean needsFinishedRun() {
        return false;
    }
}
