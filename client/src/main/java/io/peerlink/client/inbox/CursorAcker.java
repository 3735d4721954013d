package io.peerlink.client.inbox;

/**
 * Rate-limits the cursor acks on one stream. The first is sent immediately, and later ones at most every {@value #INTERVAL_MICROS}
 * microseconds. Acks are cumulative, so skipping some loses nothing. Nobody waits for the ack of a receipt, so it waits up to
 * {@value #RECEIPT_DELAY_MILLIS} ms for the next ack of a message. That saves the routers one command per message. Session thread only.
 */
public final class CursorAcker {
    private static final long INTERVAL_MICROS = 2_000;
    private static final long INTERVAL_NANOS = INTERVAL_MICROS * 1_000;

    private static final long RECEIPT_DELAY_MILLIS = 100;

    private boolean delaysReceipts;
    private long receiptsDueNanos;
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

    /** Returns the nanoseconds until an ack that covers only receipts is due. The first call after an ack starts the delay. */
    public long receiptWaitNanos(long nowNanos) {
        if (!delaysReceipts) {
            delaysReceipts = true;
            receiptsDueNanos = nowNanos + RECEIPT_DELAY_MILLIS * 1_000_000;
        }
        return receiptsDueNanos - nowNanos;
    }

    /** Records that an ack was sent. */
    public void sent(long confirmed, long nowNanos) {
        delaysReceipts = false;
        sent = confirmed;
        sentNanos = nowNanos;
    }
}
