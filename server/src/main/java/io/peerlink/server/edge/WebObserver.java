package io.peerlink.server.edge;

/** Receives the web port's events for metrics. Any thread may call it, and it must not block. */
public interface WebObserver {
    /**
     * Records a response, or the head of a stream.
     *
     * @param route the method and path template, or {@code other}; never text from the client
     */
    void responded(String route, int status, long nanos);

    /** Records that an event stream or a WebSocket was opened (+1) or closed (-1). */
    void streamsChanged(StreamKind kind, int change);

    /** The names are metric label values. */
    enum StreamKind {
        EVENTS,
        WEBSOCKET
    }
}
