package io.peerlink.server.edge.session;

import io.peerlink.statemachine.Outcome.CursorAdvanced;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One session's cursor acks on their way through the log: one at a time, and of those that come meanwhile the highest. A command
 * confirms so many entries at most, so that an ack may take several. Any thread.
 */
final class CursorAcks {
    private final Consumer<Ack> log;
    private boolean underWay;
    /** The highest that confirms what was pushed here; 0: none. */
    private long waiting;
    /**
     * The highest beyond that; 0: none. Another stream of the peer may have shown it, so only the log can tell whether it is
     * honest, and it takes no place of one that is.
     */
    private long doubtful;
    /** At least; 0 until the log said it. */
    private long confirmed;

    private int longOnes;
    private @Nullable Runnable held;

    /**
     * @param log makes a command of an ack; {@link #advanced} or {@link #ended} must follow
     */
    CursorAcks(Consumer<Ack> log) {
        this.log = log;
    }

    /**
     * One in the log.
     *
     * @param isLong whether it may take several commands
     */
    record Ack(long sequence, boolean isLong) {}

    /**
     * The client confirms.
     *
     * @param pushed whether that was pushed here
     */
    void add(long sequence, boolean pushed) {
        @Nullable Ack ack;
        synchronized (this) {
            if (pushed) {
                waiting = Math.max(waiting, sequence);
            } else {
                doubtful = Math.max(doubtful, sequence);
            }
            if (underWay) {
                return;
            }
            ack = take();
            underWay = ack != null;
        }
        submit(ack);
    }

    /** Runs what must stand in the log behind all that the client has confirmed. Nothing may be added until then. */
    void runBehind(Runnable task) {
        Ack ack = take();
        while (ack != null) {
            log.accept(ack);
            ack = take();
        }
        synchronized (this) {
            if (longOnes > 0) {
                held = task;
                return;
            }
        }
        task.run();
    }

    /** A command of an ack confirmed up to {@code cursor}. */
    void advanced(Ack ack, long cursor) {
        boolean goesOn;
        synchronized (this) {
            // It stands still before a message of which this session, which has receipts only, knows nothing.
            goesOn = cursor < ack.sequence() && cursor > confirmed;
            confirmed = Math.max(confirmed, cursor);
        }
        if (goesOn) {
            log.accept(ack);
        } else {
            ended(ack);
        }
    }

    /** An ack is confirmed to its end, or refused. */
    void ended(Ack ack) {
        @Nullable Runnable task = null;
        synchronized (this) {
            longOnes -= ack.isLong() ? 1 : 0;
            if (longOnes == 0) {
                task = held;
                held = null;
            }
            Ack next = take();
            underWay = next != null;
            // While others wait: a read mark that finds nothing left to confirm must find that in the log, too.
            submit(next);
        }
        if (task != null) {
            task.run();
        }
    }

    private void submit(@Nullable Ack ack) {
        if (ack != null) {
            log.accept(ack);
        }
    }

    /** The next one that waits, or null. */
    private synchronized @Nullable Ack take() {
        long next = waiting;
        if (next > 0) {
            waiting = 0;
        } else {
            next = doubtful;
            doubtful = 0;
        }
        if (next == 0) {
            return null;
        }
        boolean isLong = next - confirmed > CursorAdvanced.ENTRIES_SURE;
        longOnes += isLong ? 1 : 0;
        return new Ack(next, isLong);
    }
}
