package io.peerlink.client.outbox;

import com.google.protobuf.Message;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.schema.RequestFormats;

/** Keeps a request from a router that would not know the call, or would silently ignore a field. */
public final class RecentRequests {
    private RecentRequests() {}

    /** Returns true if a router whose highest format is {@code format} must not get this session request or unary request. */
    public static boolean isTooNew(Object request, int format) {
        return format < RequestFormats.NEWEST
                && request instanceof Message message
                && format < RequestFormats.neededByRouter(message);
    }

    /** Returns the error for a request that was withheld. */
    public static PeerLinkException upgradePending() {
        return new PeerLinkException(
                ErrorCode.UPGRADE_PENDING,
                "the router is too old for this request",
                "Retry when every router runs the new version.",
                true);
    }
}
