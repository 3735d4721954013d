package io.peerlink.server.housekeeping;

import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.TrimView;

/** The position and schedule of one kind of deletion. Times are {@link System#nanoTime} values. Confined to the sweeper's thread. */
interface Sweep {
    /** Deleting this many rows delays the next entry by about a millisecond. */
    int KEYS_PER_TRIM = 500;

    /** Returns when the next plan is due. */
    long dueNanos();

    /** Plans the next step. Until {@link #advance}, each call plans from the same position. */
    TrimView.Plan plan(StateView view, long nowNanos);

    /** Moves past a plan that was empty or has taken effect. */
    void advance(TrimView.Plan plan, long nowNanos);
}
