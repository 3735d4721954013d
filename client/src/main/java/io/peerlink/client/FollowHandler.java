package io.peerlink.client;

/** Handles the events of {@link BackEnd#follow}, one at a time, on the follower's own thread. It may block. */
@FunctionalInterface
public interface FollowHandler {
    /**
     * Handles one event. The follower saves its position only after this method has returned.
     *
     * @throws Exception ends the follower, which reports the event again when it is restarted. After a temporary {@link PeerLinkException}, such
     *     as RATE_LIMITED, the follower waits and repeats the call instead.
     */
    void onEvent(FollowEvent event) throws Exception;
}
