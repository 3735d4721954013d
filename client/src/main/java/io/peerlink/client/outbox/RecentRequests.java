package io.peerlink.client.outbox;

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

/** Recognizes the requests that need log format 15 or 16. An older router would not know the call, or would silently ignore a field. */
public final class RecentRequests {
    private static final int FORMAT = 15;
    private static final Set<Class<?>> CALLS = Set.of(
            ListChangesRequest.class,
            EditMessageRequest.class,
            SetReactionRequest.class,
            ListOwnReactionsRequest.class,
            SetMuteRequest.class);

    private static final Set<Class<?>> CALLS_OF_16 = Set.of(
            ClearReactionRequest.class,
            ListInstanceLabelsRequest.class,
            PutGroupRequest.class,
            ListManagedGroupsRequest.class);

    private RecentRequests() {}

    /** Returns true if a router whose highest format is {@code format} must not get this session request or unary request. */
    public static boolean isTooNew(Object request, int format) {
        return (format < FORMAT && (CALLS.contains(request.getClass()) || hasRecentField(request)))
                || (format <= FORMAT && (CALLS_OF_16.contains(request.getClass()) || hasFieldOf16(request)));
    }

    /** Returns the error for a request that was withheld. */
    public static PeerLinkException upgradePending() {
        return new PeerLinkException(
                ErrorCode.UPGRADE_PENDING,
                "the router is too old for this request",
                "Retry when every router runs the new version.",
                true);
    }

    /** Only a timeline asks for the history by name, and it needs the revision in the response. */
    private static boolean hasRecentField(Object call) {
        return (call instanceof Request request && hasRecentSetting(request))
                || (call instanceof GetHistoryRequest history
                        && (history.getByName() || history.hasAfterSequence() || history.getStates()))
                || (call instanceof UpdateGroupRequest group && (group.hasTitle() || group.hasRetentionMs()))
                || (call instanceof UpdateQueueRequest queue && (queue.hasRetentionMs() || queue.getBlockOnDead()))
                || (call instanceof Send send && !send.getOrderKey().isEmpty())
                || (call instanceof PutUserRequest user && isUnlisted(user.getProfile()))
                || (call instanceof SetWebhookRequest webhook && webhook.getUntilRead())
                || (call instanceof CreateTokenRequest token
                        && token.getScopesList().contains(TokenScope.SCOPE_SELF));
    }

    private static boolean hasFieldOf16(Object call) {
        return (call instanceof PutUserRequest user && user.hasSuspended())
                || (call instanceof CreateTokenRequest token
                        && token.getScopesList().contains(TokenScope.SCOPE_INTERACT));
    }

    private static boolean hasRecentSetting(Request request) {
        return !request.getCreateGroup().getTitle().isEmpty()
                || request.getCreateGroup().getRetentionMs() != 0
                || request.getCreateQueue().getSettings().getRetentionMs() != 0
                || request.getCreateQueue().getSettings().getBlockOnDead()
                || isUnlisted(request.getSetProfile().getProfile());
    }

    private static boolean isUnlisted(Profile profile) {
        return profile.hasListed() && !profile.getListed();
    }
}
