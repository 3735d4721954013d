package io.peerlink.server.edge.session;

import io.peerlink.statemachine.Outcome.CursorAdvanced;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Submits one session's cursor acks to the log. One ack is in flight at a time, and those that arrive meanwhile are coalesced into the
 * highest. A command confirms a bounded number of entries, so one ack may need several commands. Thread-safe.
 */
final class CursorAcks {
    private final Consumer<Ack> log;
    private boolean underWay;
    /** The highest pending ack within what this session was pushed; 0 if there is none. */
    private long waiting;
    /**
     * The highest pending ack beyond what this session was pushed; 0 if there is none. Another stream of the peer may have delivered those
     * entries, so only the state machine can validate it. It is kept separately so that it cannot replace a valid ack.
     */
    private long doubtful;
    /** A lower bound of the committed cursor; 0 until the first outcome. */
    private long confirmed;

    private int longOnes;
    private @Nullable Runnable held;

    /** @param log submits a command for an ack; a call to {@link #advanced} or {@link #ended} must follow */
    CursorAcks(Consumer<Ack> log) {
        this.log = log;
    }

    /**
     * An ack in flight.
     *
     * @param isLong whether it may need several commands
     */
    record Ack(long sequence, boolean isLong) {}

    /**
     * Adds a confirmation from the client.
     *
     * @param pushed whether the entries were pushed to this session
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

    /** Runs a task whose commands must follow all of the client's acks in the log. Do not add acks until it has run. */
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

    /** Handles the outcome of one of an ack's commands, which advanced the cursor to {@code cursor}. */
    void advanced(Ack ack, long cursor) {
        boolean goesOn;
        synchronized (this) {
            // Stop if the cursor did not move: a receipts-only session cannot advance it past an unconfirmed message.
            goesOn = cursor < ack.sequence() && cursor > confirmed;
            confirmed = Math.max(confirmed, cursor);
        }
        if (goesOn) {
            log.accept(ack);
        } else {
            ended(ack);
        }
    }

    /** Handles an ack that is fully confirmed or refused. */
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
            // Submit under the lock: if a read mark finds no pending ack, that ack must already be ahead of it in the log.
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

    /** Removes and returns the next pending ack, or null if there is none. */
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
