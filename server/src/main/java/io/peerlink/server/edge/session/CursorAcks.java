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
    private boolean inFlight;
    /** The highest pending ack within what this session was pushed; 0 if there is none. */
    private long pending;
    /**
     * The highest pending ack beyond what this session was pushed; 0 if there is none. Another stream of the peer may have delivered those
     * entries, so only the state machine can validate it. It is kept separately so that it cannot replace a valid ack.
     */
    private long unverified;
    /** A lower bound of the committed cursor; 0 until the first outcome. */
    private long confirmed;

    private int longAcks;
    private @Nullable Runnable deferred;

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
                pending = Math.max(pending, sequence);
            } else {
                unverified = Math.max(unverified, sequence);
            }
            if (inFlight) {
                return;
            }
            ack = nextPending();
            inFlight = ack != null;
        }
        submit(ack);
    }

    /** Runs a task whose commands must follow all of the client's acks in the log. Do not add acks until it has run. */
    void runAfterAcks(Runnable task) {
        Ack ack = nextPending();
        while (ack != null) {
            log.accept(ack);
            ack = nextPending();
        }
        synchronized (this) {
            if (longAcks > 0) {
                deferred = task;
                return;
            }
        }
        task.run();
    }

    /** Handles the outcome of one of an ack's commands, which advanced the cursor to {@code cursor}. */
    void advanced(Ack ack, long cursor) {
        boolean continues;
        synchronized (this) {
            // Stop if the cursor did not move: a receipts-only session cannot advance it past an unconfirmed message.
            continues = cursor < ack.sequence() && cursor > confirmed;
            confirmed = Math.max(confirmed, cursor);
        }
        if (continues) {
            log.accept(ack);
        } else {
            ended(ack);
        }
    }

    /** Handles an ack that is fully confirmed or refused. */
    void ended(Ack ack) {
        @Nullable Runnable task = null;
        synchronized (this) {
            longAcks -= ack.isLong() ? 1 : 0;
            if (longAcks == 0) {
                task = deferred;
                deferred = null;
            }
            Ack next = nextPending();
            inFlight = next != null;
            // Submit under the lock: if a read mark finds no pending ack, that ack must already be ahead of it in the
            // log.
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
    private synchronized @Nullable Ack nextPending() {
        long next = pending;
        if (next > 0) {
            pending = 0;
        } else {
            next = unverified;
            unverified = 0;
        }
        if (next == 0) {
            return null;
        }
        boolean isLong = next - confirmed > CursorAdvanced.ENTRIES_GUARANTEED;
        longAcks += isLong ? 1 : 0;
        return new Ack(next, isLong);
    }
}
