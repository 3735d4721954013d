package io.peerlink.testkit;

import io.peerlink.client.ClientBuilder;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.testkit.internal.RouterHandle;
import io.peerlink.testkit.internal.RouterLoader;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A real router inside the test's JVM, with free loopback ports and a temporary data directory.
 *
 * <pre>{@code
 * try (TestRouter router = TestRouter.start()) {
 *     PeerLinkClient alice = router.client("alice");
 * }
 * }</pre>
 *
 * <p>It never halts the JVM. If it meets a fault that would end a router's process, it stops, and {@link #close} throws.
 * Thread-safe.
 */
public final class TestRouter implements AutoCloseable {
    private final RouterHandle router;
    private final Map<String, Identity> identities = new ConcurrentHashMap<>();
    private final List<PeerLinkClient> clients = new CopyOnWriteArrayList<>();

    private TestRouter(RouterHandle router) {
        this.router = router;
    }

    /**
     * Starts a router, and returns once it serves every feature.
     *
     * @param settings lines of {@code conf/peerlink.conf} without the enclosing block, such as {@code limits.inbox-messages = 10}
     * @throws RuntimeException if a setting is invalid
     */
    public static TestRouter start(String... settings) {
        return new TestRouter(RouterLoader.start(settings));
    }

    /** Returns the gRPC address, as host:port. */
    public String address() {
        return router.address();
    }

    /** Returns the root of the web port, such as {@code http://127.0.0.1:40123}. */
    public URI webAddress() {
        return router.webAddress();
    }

    /** Connects a new client, which {@link #close} closes. The name is registered on first use. */
    public PeerLinkClient client(String name) {
        PeerLinkClient client = builder(name).build();
        clients.add(client);
        return client.connect();
    }

    /** Returns a builder with this router's address and the name's key. The caller closes the client. */
    public ClientBuilder builder(String name) {
        return PeerLinkClient.builder()
                .servers(address())
                .identity(identities.computeIfAbsent(name.toLowerCase(Locale.ROOT), Identity::generate));
    }

    /** Stops the router and starts it again with the same data and ports. Clients reconnect by themselves. */
    public void restart() {
        RouterLoader.within(() -> {
            router.restart();
            return router;
        });
    }

    /**
     * Closes the clients, stops the router and deletes its data. Idempotent.
     *
     * @throws IllegalStateException if the router had stopped because of a fault
     */
    @Override
    public void close() {
        clients.forEach(PeerLinkClient::close);
        router.close();
    }

    Path dataDirectory() {
        return router.dataDirectory();
    }
}
