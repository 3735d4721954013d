package io.peerlink.client.session;

import java.util.function.LongSupplier;

/**
 * The monotonic clock of a leader search. It stands still while the search's timer is overdue.
 *
 * <p>The timer is late when the process is paused, or when thousands of its sessions reconnect on the same event loop. The loop does not
 * read the routers' responses promptly either then. Timeouts on the real clock would abandon handshakes that are progressing, and the
 * retries would delay the loop further. Session thread only.
 */
final class SearchClock implements LongSupplier {
    private final LongSupplier nanoTime;
    private long stalledNanos;
    private long dueNanos;
    private boolean timerSet;

    SearchClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records that the timer is due after {@code delayNanos}, in place of any earlier one. */
    void timerSet(long delayNanos) {
        long real = nanoTime.getAsLong();
        stalledNanos += overdueNanos(real);
        dueNanos = real + delayNanos;
        timerSet = true;
    }

    @Override
    public long getAsLong() {
        long real = nanoTime.getAsLong();
        return real - stalledNanos - overdueNanos(real);
    }

    private long overdueNanos(long real) {
        return timerSet ? Math.max(0, real - dueNanos) : 0;
    }
}
