package io.peerlink.statemachine.apply.shared;

import com.google.protobuf.MessageLite;

/**
 * The number of rows that a tick may still read or write. A task's cost is known only after it runs, so the last task may exceed the
 * budget; tasks are small enough for that. Apply thread only.
 */
public final class RowBudget {
    /** Reading this many bytes of a large row costs about as much as reading one small row. */
    private static final int BYTES_PER_ROW = 2 * 1_024;

    private long left;
    private boolean overdrawn;

    public RowBudget(long rowsMax) {
        this.left = rowsMax;
    }

    /** Charges one row to start a task. Returns false if the budget is exhausted. */
    public boolean take() {
        return takeAbove(0);
    }

    /** Like {@link #take}, but reserves {@code reserve} rows for other task types. */
    public boolean takeAbove(long reserve) {
        if (left <= reserve) {
            overdrawn = true;
            return false;
        }
        left--;
        return true;
    }

    /** Returns the remaining budget minus the reserve. */
    public long above(long reserve) {
        return left - reserve;
    }

    /** Charges a task's actual cost, which may overdraw the budget. */
    public void charge(long rows) {
        left -= rows;
    }

    /** Charges for reading a row, in proportion to its size. */
    public void chargeFor(MessageLite row) {
        charge(1 + row.getSerializedSize() / BYTES_PER_ROW);
    }

    /** Returns true if a task was deferred for lack of budget. */
    public boolean isOverdrawn() {
        return overdrawn;
    }
}
