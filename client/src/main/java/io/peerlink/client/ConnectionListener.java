package io.peerlink.client;

/**
 * Receives connection events, for example to show the connection status or to raise an alert when the client is
 * rejected. Register it with {@link ClientBuilder#connectionListener}.
 */
@FunctionalInterface
public interface ConnectionListener {
    /** Called for each event, in order and one at a time, on the callback executor. Exceptions are logged. */
    void onEvent(ConnectionEvent event);
}
