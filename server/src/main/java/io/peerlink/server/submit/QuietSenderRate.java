package io.peerlink.server.submit;

/**
 * Estimates how soon a command will arrive from a source that has been quiet.
 *
 * <p>Busy sources do not count. Such a source may send its next command only after a delivery, so a confirmation that waited for that
 * command would wait in vain.
 *
 * <p>Not thread-safe: guarded by the batcher's lock.
 */
final class QuietSenderRate {
    /** A source counts as quiet after this long without a command. */
    static final long QUIET_MS = 1_000;
    /** Sources that share a slot seem busier than they are, which only shortens waits. */
    private static final int SLOTS = 2_048;
    /** The approximate number of intervals in the moving average. */
    private static final int AVERAGE_WINDOW = 8;
    /** The average is out of date after a silence of this many times the wait. */
    private static final int SILENCE_FACTOR = 4;

    private final long[] lastMsBySlot = new long[SLOTS];
    private long lastMs;
    private double intervalMs = QUIET_MS;

    void onCommand(String source, long nowMs) {
        int slot = Math.floorMod(source.hashCode(), SLOTS);
        if (Math.abs(nowMs - lastMsBySlot[slot]) >= QUIET_MS) {
            intervalMs += (Math.min(Math.abs(nowMs - lastMs), QUIET_MS) - intervalMs) / AVERAGE_WINDOW;
            lastMs = nowMs;
        }
        lastMsBySlot[slot] = nowMs;
    }

    /** Returns true if the mean interval is at most the wait. Random arrivals then end at least 63% of such waits. */
    boolean isLikelyWithin(long waitMs, long nowMs) {
        return intervalMs <= (double) waitMs && Math.abs(nowMs - lastMs) <= SILENCE_FACTOR * waitMs;
    }
}
