package io.peerlink.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A failure keeps and reports the routers' logs, wherever in a test class it happens. */
@Tag("parallel")
@Tag("extended")
final class TestClusterIT {
    private static final String PLANNED = "planned failure";

    @ParameterizedTest
    @ValueSource(classes = {FailsBeforeAll.class, FailsBeforeEach.class, FailsInTheTest.class})
    void aFailureKeepsTheLogs(Class<?> failing) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();

        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(failing))
                                .build(),
                        listener);

        assertThat(Distribution.scratch().resolve(failing.getSimpleName()).resolve("n1.log"))
                .exists();
        assertThat(listener.getSummary().getFailures()).singleElement().satisfies(failure -> {
            assertThat(failure.getException()).hasMessage(PLANNED);
            assertThat(failure.getException().getSuppressed())
                    .singleElement()
                    .asString()
                    .contains("n1.log");
        });
    }

    static final class FailsBeforeAll {
        @RegisterExtension
        static final TestCluster CLUSTER = TestCluster.ofOne().manuallyStarted();

        @BeforeAll
        static void fail() {
            throw new AssertionError(PLANNED);
        }

        @Test
        void neverRuns() {}
    }

    static final class FailsBeforeEach {
        @RegisterExtension
        static final TestCluster CLUSTER = TestCluster.ofOne().manuallyStarted();

        @BeforeEach
        void fail() {
            throw new AssertionError(PLANNED);
        }

        @Test
        void neverRuns() {}
    }

    static final class FailsInTheTest {
        @RegisterExtension
        static final TestCluster CLUSTER = TestCluster.ofOne().manuallyStarted();

        @Test
        void fail() {
            throw new AssertionError(PLANNED);
        }
    }
}
