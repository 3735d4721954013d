package io.peerlink.client.inbox;

/**
 * Rate-limits the cursor acks on one stream. The first is sent immediately, and later ones at most every {@value #INTERVAL_MICROS}
 * microseconds. Acks are cumulative, so skipping some loses nothing. Session thread only.
 */
public final class CursorAcker {
    private static final long INTERVAL_MICROS = 2_000;
    private static final long INTERVAL_NANOS = INTERVAL_MICROS * 1_000;

    private long sent;
    private long sentNanos;

    /** @param cursor the cursor that the router already has */
    public CursorAcker(long cursor, long nowNanos) {
        sent = cursor;
        sentNanos = nowNanos - INTERVAL_NANOS;
    }

    /** Returns true if {@code confirmed} has not been sent to the router yet. */
    public boolean isBehind(long confirmed) {
        return confirmed > sent;
    }

    /** Returns the nanoseconds until the next ack may be sent; 0 or less if it may be sent now. */
    public long waitNanos(long nowNanos) {
        return sentNanos + INTERVAL_NANOS - nowNanos;
    }

    /** Records that an ack was sent. */
    public void sent(long confirmed, long nowNanos) {
        sent = confirmed;
        sentNanos = nowNanos;
    }
}
