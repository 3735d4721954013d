package io.peerlink.server.edge.webhook;

import com.google.protobuf.ByteString;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.statemachine.WebhookView.Webhook;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs a post as the Standard Webhooks specification requires, and sends it if the policy allows its destination. Thread-safe. */
public final class WebhookSender {
    private static final String HMAC = "HmacSHA256";

    private final GuardedPoster poster;
    private final WebhookTransport transport;
    private final ClusterTime clock;

    public WebhookSender(
            ServerConfig.Webhooks config, HostResolver resolver, WebhookTransport transport, ClusterTime clock) {
        this.poster = GuardedPoster.forWebhooks(config, resolver, transport);
        this.transport = transport;
        this.clock = clock;
    }

    DestinationPolicy policy() {
        return poster.policy();
    }

    WebhookTransport transport() {
        return transport;
    }

    /** The future never fails, and completes within the timeout. */
    CompletableFuture<PostResult> send(Webhook webhook, Post post, Duration timeout) {
        byte[] body = post.json().getBytes(StandardCharsets.UTF_8);
        return poster.post(webhook.url(), headers(webhook, post, body), body, timeout);
    }

    private Map<String, String> headers(Webhook webhook, Post post, byte[] body) {

        String timestamp = Long.toString(TimeUnit.MILLISECONDS.toSeconds(clock.realMillis()));
        String prefix = post.id() + "." + timestamp + ".";
        Map<String, String> headers = new TreeMap<>(post.traceHeaders());
        headers.put("webhook-id", post.id());
        headers.put("webhook-timestamp", timestamp);
        headers.put(
                "webhook-signature",
                webhook.secretsAt(clock.millis()).stream()
                        .map(secret -> signature(secret, prefix, body))
                        .collect(Collectors.joining(" ")));
        return headers;
    }

    private static String signature(ByteString secret, String prefix, byte[] body) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.toByteArray(), HMAC));
            mac.update(prefix.getBytes(StandardCharsets.US_ASCII));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + HMAC, e);
        }
    }
}
