package io.peerlink.server.edge.relay;

/** Records relay metrics. Any thread may call it, and it must not block. */
public interface RelayObserver {
    /** How a relayed call ended. */
    enum CallResult {
        /** The other router responded, with a result or an error. */
        ANSWERED,
        /** The other router was unreachable. */
        NOT_SENT,
        /** The connection broke or the leader changed before the response. */
        INTERRUPTED,
        /** The client left before the response. */
        CANCELLED,
        /** This router was already relaying too much. */
        OVERLOADED
    }

    void called(CallResult result);

    void sent(int bytes);

    void received(int bytes);
}
