package io.peerlink.server.link;

import io.peerlink.relay.v1.LinkMessage;
import java.util.function.Consumer;

/** Handles the events of {@link RouterLinks} on the link thread. It must not block. */
public interface LinkHandler {
    /** Called when this router can send to the other one. Anything that it sent on an earlier link may be lost. */
    default void onOpened(String router) {}

    /**
     * Called for every message of another router, in order. A handler ignores the kinds that it does not know.
     *
     * @param respond sends the response to a request; any thread may call it
     */
    default void onMessage(String router, LinkMessage message, Consumer<LinkMessage.Builder> respond) {}

    /** Called when the link on which the other router sends has ended. What it reported there no longer holds. */
    default void onLost(String router) {}
}
