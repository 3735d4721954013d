package io.peerlink.client;

import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.SetWebhookRequest;
import io.peerlink.protocol.v1.WebhookMode;
import io.peerlink.protocol.v1.WebhookSecret;
import io.peerlink.protocol.v1.WebhookSelection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Manages one outgoing webhook. Obtain an instance from {@link PeerLinkClient#webhook} or {@link BackEnd#webhook}. Thread-safe. */
public final class Webhook {
    private final WebhookSelection selection;
    private final Queries queries;

    Webhook(String issuer, Queries queries) {
        this.selection = WebhookSelection.newBuilder().setIssuer(issuer).build();
        this.queries = queries;
    }

    /**
     * Makes the routers post each inbox item to the URL, in order. A 2xx response confirms the item. Fails with BAD_WEBHOOK, WEBHOOK_NOT_ALLOWED or TOO_MANY_WEBHOOKS.
     *
     * @return a new signing secret, as from {@link #rotateSecret}
     */
    public CompletableFuture<String> deliverTo(String url) {
        return set(SetWebhookRequest.newBuilder().setUrl(url).setMode(WebhookMode.WEBHOOK_DELIVER));
    }

    /** Like {@link #deliverTo}, but posts only the metadata of messages that are still unconfirmed after a time of 1 s to 24 hours. */
    public CompletableFuture<String> notifyAt(String url, Duration after) {
        return setNotifying(url, after, false, false);
    }

    /** Like {@link #notifyAt}, but reports the messages that are still unread, even if a device has confirmed them. The time is at most 12 hours. */
    public CompletableFuture<String> notifyUnreadAt(String url, Duration after) {
        return setNotifying(url, after, true, false);
    }

    /**
     * Like {@link #notifyAt}, and also reports the unread replies in followed threads.
     *
     * @param untilRead whether it reports confirmed messages as {@link #notifyUnreadAt} does
     */
    public CompletableFuture<String> notifyWithThreadsAt(String url, Duration after, boolean untilRead) {
        return setNotifying(url, after, untilRead, true);
    }

    private CompletableFuture<String> setNotifying(String url, Duration after, boolean untilRead, boolean threads) {
        return set(SetWebhookRequest.newBuilder()
                .setUntilRead(untilRead)
                .setThreads(threads)
                .setUrl(url)
                .setMode(WebhookMode.WEBHOOK_NOTIFY)
                .setAfterMs(Math.max(1, TimeUnit.MILLISECONDS.convert(after))));
    }

    private CompletableFuture<String> set(SetWebhookRequest.Builder request) {
        return queries.call(
                        Rpc.SET_WEBHOOK,
                        request.setIssuer(selection.getIssuer()).build())
                .thenApply(WebhookSecret::getSecret);
    }

    /** Returns the settings and the state. This call and the next two fail with UNKNOWN_WEBHOOK if none is set. */
    public CompletableFuture<WebhookStatus> status() {
        return queries.call(Rpc.GET_WEBHOOK, selection).thenApply(ViewMapper::webhook);
    }

    /** Returns a new signing secret, which cannot be retrieved again. For 24 hours, posts also carry a signature with the replaced one. Safe to repeat. */
    public CompletableFuture<String> rotateSecret() {
        return queries.call(Rpc.ROTATE_WEBHOOK_SECRET, selection).thenApply(WebhookSecret::getSecret);
    }

    /** Posts a test event, and returns the error if there was no 2xx response. A success resumes the webhook and ends its backoff. */
    public CompletableFuture<Optional<String>> test() {
        return queries.call(Rpc.TEST_WEBHOOK, selection)
                .thenApply(result -> Optional.of(result.getError()).filter(error -> !error.isEmpty()));
    }

    /** Removes the webhook if there is one. */
    public CompletableFuture<Void> remove() {
        return queries.call(Rpc.REMOVE_WEBHOOK, selection).thenApply(done -> null);
    }
}
