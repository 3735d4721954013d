package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.WebhookCommand;
import io.peerlink.log.v1.WebhookProgress;
import io.peerlink.protocol.v1.Failure;
import io.peerlink.protocol.v1.SetWebhookRequest;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.WebhookView.Webhook;

/** Builds the commands that change a webhook or record the result of a post. An empty issuer selects the caller's own webhook. */
public final class WebhookMapper {
    private WebhookMapper() {}

    public static Command set(Principal caller, SetWebhookRequest request, long notifyAfterMs, ByteString secret) {
        return change(
                caller,
                request.getIssuer(),
                WebhookCommand.newBuilder()
                        .setSet(WebhookCommand.Set.newBuilder()
                                .setUrl(request.getUrl())
                                .setUntilRead(request.getUntilRead())
                                .setNotifyAfterMs(notifyAfterMs)
                                .setSecret(secret)));
    }

    public static Command rotate(Principal caller, String issuer, ByteString secret) {
        return change(caller, issuer, WebhookCommand.newBuilder().setRotate(secret));
    }

    public static Command remove(Principal caller, String issuer) {
        return change(
                caller, issuer, WebhookCommand.newBuilder().setRemove(WebhookCommand.Remove.getDefaultInstance()));
    }

    private static Command change(Principal caller, String issuer, WebhookCommand.Builder command) {
        return Command.newBuilder()
                .setWebhookCommand(command.setCaller(FrameMapper.caller(caller)).setIssuer(issuer))
                .build();
    }

    public static Command confirm(Webhook webhook, long inboxSequence) {
        return progress(webhook, WebhookProgress.newBuilder().setConfirm(inboxSequence));
    }

    public static Command reject(Webhook webhook, long inboxSequence, Failure failure) {
        return progress(
                webhook,
                WebhookProgress.newBuilder()
                        .setReject(FailureMapper.reject(inboxSequence, failure).getEndDelivery()));
    }

    public static Command notified(Webhook webhook, String peer, WebhookView.NotifyStep.Report report) {
        return progress(
                webhook,
                WebhookProgress.newBuilder()
                        .setNotified(WebhookProgress.Notified.newBuilder()
                                .setPeer(peer)
                                .setPosition(report.position())));
    }

    public static Command pause(Webhook webhook) {
        return progress(webhook, WebhookProgress.newBuilder().setPause(webhook.url()));
    }

    public static Command resume(Webhook webhook) {
        return progress(webhook, WebhookProgress.newBuilder().setResume(webhook.url()));
    }

    private static Command progress(Webhook webhook, WebhookProgress.Builder command) {
        return Command.newBuilder()
                .setWebhookProgress(command.setOwner(webhook.owner()).setGeneration(webhook.generation()))
                .build();
    }
}
