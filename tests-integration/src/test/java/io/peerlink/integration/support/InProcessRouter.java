package io.peerlink.integration.support;

import io.peerlink.integration.support.web.WebClient;
import io.peerlink.testkit.internal.EmbeddedRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * One router in the test's JVM, for classes that need no {@link TestCluster}. It has no monitoring port, and logs to the test's output.
 * Register it with {@code @RegisterExtension} on a static field.
 */
public final class InProcessRouter implements Routers, BeforeAllCallback {
    /** The same limits as in a {@link TestCluster}. */
    private static final String UNLIMITED =
            "limits { sends-per-second = 0, deliveries-per-second = 0, registrations-per-second = 0,"
                    + " sessions-per-second = 0, sessions = 1000000, inbox-messages = 0, inbox-bytes = 0 }";

    private final boolean shared;
    private final List<String> settings = new ArrayList<>(List.of(UNLIMITED));
    private @Nullable EmbeddedRouter router;

    private InProcessRouter(boolean shared, String... settings) {
        this.shared = shared;
        this.settings.addAll(List.of(settings));
    }

    /** The router that classes share, also at the same time. Their peers, groups and queues must have distinct names. */
    public static InProcessRouter shared() {
        return new InProcessRouter(true);
    }

    /** A router for one class, with these lines of HOCON under {@code peerlink}. */
    public static InProcessRouter own(String... settings) {
        return new InProcessRouter(false, settings);
    }

    /** JUnit closes the router with the context that stores it. */
    private record Running(EmbeddedRouter router) implements AutoCloseable {
        @Override
        public void close() {
            router.close();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        ExtensionContext owner = shared ? context.getRoot() : context;
        router = owner.getStore(Namespace.create(InProcessRouter.class))
                .getOrComputeIfAbsent(
                        shared ? owner.getUniqueId() : this,
                        key -> new Running(EmbeddedRouter.start(settings.toArray(String[]::new))),
                        Running.class)
                .router();
    }

    public String address() {
        return router().address();
    }

    @Override
    public List<String> servers() {
        return List.of(address());
    }

    /** Returns an HTTP client without a credential. */
    public WebClient web() {
        return WebClient.of(router().webAddress());
    }

    private EmbeddedRouter router() {
        return Objects.requireNonNull(router, "register this with @RegisterExtension on a static field");
    }
}
