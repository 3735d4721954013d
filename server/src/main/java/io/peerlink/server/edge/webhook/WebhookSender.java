package io.peerlink.server.edge.webhook;

import com.google.protobuf.ByteString;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.statemachine.WebhookView.Webhook;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs a post as the Standard Webhooks specification requires, and sends it if the policy allows its destination. Thread-safe. */
public final class WebhookSender {
    private static final int ADDRESSES_MAX = 4;
    private static final String HMAC = "HmacSHA256";

    private final DestinationPolicy policy;
    private final HostResolver resolver;
    private final WebhookTransport transport;
    private final ClusterTime clock;

    public WebhookSender(
            ServerConfig.Webhooks config, HostResolver resolver, WebhookTransport transport, ClusterTime clock) {
        this.policy = new DestinationPolicy(config);
        this.resolver = resolver;
        this.transport = transport;
        this.clock = clock;
    }

    DestinationPolicy policy() {
        return policy;
    }

    WebhookTransport transport() {
        return transport;
    }

    /** The future never fails, and completes within the timeout. */
    CompletableFuture<PostResult> send(Webhook webhook, Post post, Duration timeout) {
        // The configuration may have changed since the webhook was set.
        Destination destination =
                Destination.parse(webhook.url()).filter(policy::allows).orElse(null);
        if (destination == null) {
            return failure("the origin is not in webhooks.allow");
        }
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        byte[] body = post.json().getBytes(StandardCharsets.UTF_8);
        Map<String, String> headers = headers(webhook, post, body);
        return destination
                .literal()
                .map(address -> CompletableFuture.completedFuture(List.of(address)))
                .orElseGet(() -> resolver.resolve(destination.host()).copy())
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> List.of())
                .thenCompose(found -> {
                    List<InetAddress> allowed = found.stream()
                            .filter(address -> policy.allows(destination, address))
                            .limit(ADDRESSES_MAX)
                            .toList();
                    if (allowed.isEmpty()) {
                        return failure(
                                found.isEmpty()
                                        ? "the host name was not found"
                                        : "the host name leads to a private address (webhooks.private-networks)");
                    }
                    return transport.post(
                            destination, allowed, headers, body, Duration.ofNanos(deadlineNanos - System.nanoTime()));
                });
    }

    private static CompletableFuture<PostResult> failure(String error) {
        return CompletableFuture.completedFuture(PostResult.failure(error));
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
