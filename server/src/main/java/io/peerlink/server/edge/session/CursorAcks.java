package io.peerlink.server.edge.session;

import org.jspecify.annotations.Nullable;

/**
 * Submits one session's cursor acks to the log. One ack is in flight at a time, and those that arrive meanwhile are coalesced into the
 * highest. A command confirms a bounded number of entries, so one ack may need several commands. Thread-safe.
 */
final class CursorAcks {
    /** Where the acks go. */
    interface Log {
        /**
         * Submits a command that confirms up to a sequence. A call to {@link #advanced} or {@link #ended} must follow.
         *
         * @param mayWait true if the command may wait to share an entry, because nothing of this session waits for it
         */
        void submit(long sequence, boolean mayWait);

        /** Ends the wait of the command in flight. */
        void release();
    }

    private final Log log;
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

    private @Nullable Runnable deferred;

    CursorAcks(Log log) {
        this.log = log;
    }

    /**
     * Adds a confirmation from the client.
     *
     * @param pushed whether the entries were pushed to this session
     */
    void add(long sequence, boolean pushed) {
        boolean busy;
        synchronized (this) {
            if (pushed) {
                pending = Math.max(pending, sequence);
            } else {
                unverified = Math.max(unverified, sequence);
            }
            busy = inFlight;
            inFlight = true;
        }
        if (busy) {
            log.release();
        } else {
            submitNext(pushed);
        }
    }

    /**
     * Runs a task once all of the client's acks have an outcome. Submitting it behind them would not suffice: a leader change can lose an
     * entry and keep a later one. If an ack's outcome is unknown, the task never runs. Do not add acks until it has run.
     */
    void runAfterAcks(Runnable task) {
        boolean busy;
        synchronized (this) {
            busy = inFlight;
            if (busy) {
                deferred = task;
            }
        }
        if (busy) {
            log.release();
        } else {
            task.run();
        }
    }

    /** Handles the outcome of a command for the ack of {@code sequence}, which advanced the cursor to {@code cursor}. */
    void advanced(long sequence, long cursor) {
        boolean continues;
        synchronized (this) {
            // Stop if the cursor did not move: a receipts-only session cannot advance it past an unconfirmed message.
            continues = cursor < sequence && cursor > confirmed;
            confirmed = Math.max(confirmed, cursor);
        }
        if (continues) {
            log.submit(sequence, false);
        } else {
            ended();
        }
    }

    /** Handles the end of the ack in flight, which is fully confirmed or refused. */
    void ended() {
        submitNext(false);
    }

    /** Submits the next pending ack. If there is none, it runs the deferred task. */
    private void submitNext(boolean mayWait) {
        long next;
        @Nullable Runnable task = null;
        synchronized (this) {
            next = pending;
            if (next > 0) {
                pending = 0;
            } else {
                next = unverified;
                unverified = 0;
            }
            inFlight = next > 0;
            if (!inFlight) {
                task = deferred;
                deferred = null;
            }
        }
        if (next > 0) {
            log.submit(next, mayWait);
        } else if (task != null) {
            task.run();
        }
    }
}
