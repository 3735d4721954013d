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

    /**
     * Reports that one of the issuer's users was erased, so that a copy of its profile can be deleted. The user need not be in any group. The
     * rules of {@link #onEvent} apply.
     *
     * @param name the user's peer name
     */
    default void onUserErased(String name) throws Exception {}
}
