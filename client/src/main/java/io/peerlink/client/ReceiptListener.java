package io.peerlink.client;

/**
 * Receives all of the peer's receipts, including those for messages sent before a restart or by another session.
 * Register it with {@link PeerLinkClient#onReceipt}.
 */
@FunctionalInterface
public interface ReceiptListener {
    /**
     * Called for each receipt in inbox order, on the callback executor, and never concurrently with the message
     * handler. A receipt may be redelivered after a restart. Exceptions go to the {@link ErrorListener}, and the call
     * is not retried.
     */
    void onReceipt(Receipt receipt);
}
