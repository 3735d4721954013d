package io.peerlink.server.edge.webhook;

import io.peerlink.server.config.ServerConfig;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Posts to a URL that a user chose, if the policy allows its origin and the addresses of its host. Thread-safe. */
public final class GuardedPoster {
    private static final int ADDRESSES_MAX = 4;

    private final DestinationPolicy policy;
    private final Refusals refusals;
    private final HostResolver resolver;
    private final WebhookTransport transport;

    /** The errors for a destination that the policy refuses. They name the settings. */
    private record Refusals(String origin, String address) {}

    private GuardedPoster(
            DestinationPolicy policy, Refusals refusals, HostResolver resolver, WebhookTransport transport) {
        this.policy = policy;
        this.refusals = refusals;
        this.resolver = resolver;
        this.transport = transport;
    }

    static GuardedPoster forWebhooks(ServerConfig.Webhooks config, HostResolver resolver, WebhookTransport transport) {
        return new GuardedPoster(
                new DestinationPolicy(config.allow(), config.privateNetworks()),
                new Refusals(
                        "the origin is not in webhooks.allow",
                        "the host name leads to a private address (webhooks.private-networks)"),
                resolver,
                transport);
    }

    public static GuardedPoster forPushes(List<String> allow, HostResolver resolver, WebhookTransport transport) {
        return new GuardedPoster(
                new DestinationPolicy(allow, List.of()),
                new Refusals("the origin is not in push.allow", "the host name leads to a private address"),
                resolver,
                transport);
    }

    DestinationPolicy policy() {
        return policy;
    }

    /** Returns empty unless the URL is valid and has an allowed origin. Resolves no name. */
    public Optional<Destination> allowed(String url) {
        return Destination.parse(url).filter(policy::allows);
    }

    /** The future never fails, and completes within the timeout. */
    public CompletableFuture<PostResult> post(String url, Map<String, String> headers, byte[] body, Duration timeout) {
        // The configuration may have changed since the URL was stored.
        Destination destination = allowed(url).orElse(null);
        if (destination == null) {
            return failure(refusals.origin());
        }
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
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
                        return failure(found.isEmpty() ? "the host name was not found" : refusals.address());
                    }
                    return transport.post(
                            destination, allowed, headers, body, Duration.ofNanos(deadlineNanos - System.nanoTime()));
                });
    }

    private static CompletableFuture<PostResult> failure(String error) {
        return CompletableFuture.completedFuture(PostResult.failure(error));
    }
}
