package io.peerlink.testkit;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each JUnit 5 test that has a {@link TestRouter} parameter a new router, and closes it after the test.
 *
 * <pre>
 * &#64;ExtendWith(PeerLinkExtension.class)
 * class OrdersTest {
 *     &#64;Test
 *     void shipsAnOrder(TestRouter router) { ... }
 * }
 * </pre>
 *
 * <p>A test and its {@code BeforeEach} and {@code AfterEach} methods get the same router. If a {@code BeforeAll} method
 * asks for a router, all tests of the class share that one.
 */
public final class PeerLinkExtension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(PeerLinkExtension.class);

    private final String[] settings;

    /** Creates the extension with default settings, for {@code ExtendWith}. */
    public PeerLinkExtension() {
        this.settings = new String[0];
    }

    private PeerLinkExtension(String[] settings) {
        this.settings = settings;
    }

    /** Creates the extension for {@code RegisterExtension}, with the settings of {@link TestRouter#start}. */
    public static PeerLinkExtension with(String... settings) {
        return new PeerLinkExtension(settings.clone());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestRouter.class;
    }

    @Override
    public TestRouter resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getStore(NAMESPACE)
                .getOrComputeIfAbsent(TestRouter.class, _ -> TestRouter.start(settings), TestRouter.class);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        close(context);
    }

    /** Closes the router that this context started, if any. The router of an enclosing class stays open. */
    private static void close(ExtensionContext context) {
        TestRouter router = context.getStore(NAMESPACE).remove(TestRouter.class, TestRouter.class);
        if (router != null) {
            router.close();
        }
    }
}
