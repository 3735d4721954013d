package io.peerlink.statemachine.trim;

/** Limits one plan. Keys cost every router's apply thread, and reads keep the leader's snapshot open. */
final class PlanBudget {
    private static final int READS_PER_KEY = 10;

    /** Reading this many bytes of a large row costs about as much as reading one small row. */
    private static final int BYTES_PER_READ = 2 * 1_024;

    private final int keysMax;
    private long keysLeft;
    private long readsLeft;

    PlanBudget(int keysMax) {
        this.keysMax = keysMax;
        this.keysLeft = keysMax;
        this.readsLeft = (long) READS_PER_KEY * keysMax;
    }

    int keysMax() {
        return keysMax;
    }

    void chargeKeys(long keys) {
        keysLeft -= keys;
    }

    void chargeReads(long rows) {
        readsLeft -= rows;
    }

    void chargeRow(int bytes) {
        chargeReads(1 + bytes / BYTES_PER_READ);
    }

    /** Returns the number of keys left, but at least 1, so that work which has started makes progress. */
    int keysAllowed() {
        return (int) Math.max(1, keysLeft);
    }

    boolean isExhausted() {
        return keysLeft <= 0 || readsLeft <= 0;
    }
}
