package io.peerlink.client;

/**
 * Receives the messages of a channel from {@link Chat#watchChannel}. Calls are made in order, one at a time, on the callback executor. An
 * exception goes to {@link ErrorListener#failed}, and the watch continues with the next message.
 */
@FunctionalInterface
public interface ChannelListener {
    /** Called once for each message, including this peer's own. It may already be edited or retracted. For later changes, see {@link ChatListener#onChanged}. */
    void onMessage(HistoryMessage message);

    /** Called in place of the messages from {@code first} to {@code last}, which the routers no longer store. */
    default void onGap(long first, long last) {}
}
