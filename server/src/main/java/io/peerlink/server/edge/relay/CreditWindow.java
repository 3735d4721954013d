package io.peerlink.server.edge.relay;

import com.google.protobuf.ByteString;
import io.peerlink.relay.v1.Envelope;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Flow control for the parts of a relayed backup.
 *
 * <p>A sender stops once {@value #BYTES} bytes are unacknowledged, so a receiver holds at most that much plus one
 * message. The receiver acknowledges data when it has passed it on. HTTP/2 flow control cannot do this job: the Raft
 * port grants each stream 8 MB, outside any memory budget.
 */
final class CreditWindow {
    static final int BYTES = 128 * 1024;

    /** The approximate memory of a queued message in addition to its content. */
    private static final int MESSAGE_OVERHEAD = 64;

    private final AtomicLong unacknowledged = new AtomicLong();
    private int consumed;

    static int cost(ByteString data) {
        return data.size() + MESSAGE_OVERHEAD;
    }

    /** Returns true if more data may be sent. Any thread may call this. */
    boolean isOpen() {
        return unacknowledged.get() < BYTES;
    }

    /** Sends data and charges it to the window, even if the window is closed. Any thread may call this. */
    void send(Tunnel tunnel, ByteString data) {
        unacknowledged.addAndGet(cost(data));
        tunnel.send(Envelopes.data(data));
    }

    /** Applies credit from the other side. Any thread may call this. */
    void credit(int cost) {
        unacknowledged.addAndGet(-cost);
    }

    /** Records received data as consumed, and returns credit in batches of half a window. One thread at a time. */
    void consume(Tunnel tunnel, int cost) {
        consumed += cost;
        if (consumed >= BYTES / 2) {
            tunnel.send(Envelope.newBuilder().setCredit(consumed).build().toByteArray());
            consumed = 0;
        }
    }
}
