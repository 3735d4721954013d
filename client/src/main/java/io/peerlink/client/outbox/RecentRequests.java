package io.peerlink.client.outbox;

import com.google.protobuf.Message;
import io.peerlink.schema.RequestFormats;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.ClearReactionRequest;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.EditMessageRequest;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.ListChangesRequest;
import io.peerlink.protocol.v1.ListInstanceLabelsRequest;
import io.peerlink.protocol.v1.ListManagedGroupsRequest;
import io.peerlink.protocol.v1.ListOwnReactionsRequest;
import io.peerlink.protocol.v1.Profile;
import io.peerlink.protocol.v1.PutGroupRequest;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Send;
import io.peerlink.protocol.v1.SetMuteRequest;
import io.peerlink.protocol.v1.SetReactionRequest;
import io.peerlink.protocol.v1.SetWebhookRequest;
import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.protocol.v1.UpdateQueueRequest;
import java.util.Set;

/** Keeps a request from a router that would not know the call, or would silently ignore a field. */
public final class RecentRequests {
    private RecentRequests() {}

    /** Returns true if a router whose highest format is {@code format} must not get this session request or unary request. */
    public static boolean isTooNew(Object request, int format) {
        return format < RequestFormats.NEWEST && request instanceof Message message && format < RequestFormats.neededByRouter(message);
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
