package io.peerlink.client;

/** An active subscription, returned by {@link PeerLinkClient#subscribe}. It survives reconnects. Thread-safe. */
public interface Subscription extends AutoCloseable {
    /** Returns the inbox sequence up to which this client has acknowledged all entries. */
    long confirmed();

    /** Returns the number of deliveries that were received but not yet handled. */
    int waiting();

    /**
     * Stops delivery. A running handler call finishes normally, and there are no further calls. Handled messages are
     * acknowledged; the others stay in the inbox for the next subscriber. Returns immediately. Idempotent.
     */
    @Override
    void close();
}
