package io.peerlink.server.edge.protocol;

import com.google.protobuf.Message;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.Profile;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.SetWebhookRequest;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.protocol.v1.UpdateQueueRequest;
import io.peerlink.statemachine.Formats;

/** Recognizes the fields that log formats 15 and 16 added to earlier requests. An older leader would silently ignore them. */
public final class RecentFields {
    private RecentFields() {}

    /** Returns the lowest log format that can carry the call's fields. */
    public static int formatOf(Message call) {
        if ((call instanceof PutUserRequest user && user.hasSuspended())
                || (call instanceof CreateTokenRequest token
                        && token.getScopesList().contains(TokenScope.SCOPE_INTERACT))) {
            return Formats.VERSION_0_5;
        }
        return areUsedBy(call) ? Formats.VERSION_0_4 : Formats.BASELINE;
    }

    public static boolean areUsedBy(Message call) {
        return (call instanceof SubmitRequest submit && areUsedBy(submit.getRequest()))
                || (call instanceof Request request && areIn(request))
                || (call instanceof GetHistoryRequest history && (history.hasAfterSequence() || history.getStates()))
                || (call instanceof UpdateGroupRequest group && (group.hasTitle() || group.hasRetentionMs()))
                || (call instanceof UpdateQueueRequest queue && (queue.hasRetentionMs() || queue.getBlockOnDead()))
                || (call instanceof PutUserRequest user && isUnlisted(user.getProfile()))
                || (call instanceof SetWebhookRequest webhook && webhook.getUntilRead())
                || (call instanceof CreateTokenRequest token
                        && token.getScopesList().contains(TokenScope.SCOPE_SELF));
    }

    private static boolean areIn(Request request) {
        return switch (request.getKindCase()) {
            case CREATE_GROUP ->
                !request.getCreateGroup().getTitle().isEmpty()
                        || request.getCreateGroup().getRetentionMs() != 0;
            case CREATE_QUEUE ->
                request.getCreateQueue().getSettings().getRetentionMs() != 0
                        || request.getCreateQueue().getSettings().getBlockOnDead();
            case SEND -> !request.getSend().getOrderKey().isEmpty();
            case SET_PROFILE -> isUnlisted(request.getSetProfile().getProfile());
            default -> false;
        };
    }

    private static boolean isUnlisted(Profile profile) {
        return profile.hasListed() && !profile.getListed();
    }
}
