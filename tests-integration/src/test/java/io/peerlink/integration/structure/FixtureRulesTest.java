package io.peerlink.integration.structure;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.RouterProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the rules that keep tests independent of the machine's speed. */
final class FixtureRulesTest {
    private static final Pattern OWN_TIMEOUT = Pattern.compile("static final Duration (\\w*PATIENCE|WAIT|TIMEOUT) =");
    /** These are programs with limits of their own, or are built without the checkout. */
    private static final Pattern NOT_A_TEST =
            Pattern.compile(".*/(benchmarks|simulation|soak|torture|acceptance|spring-example)/.*");

    private static final JavaClasses INTEGRATION_TESTS = new ClassFileImporter()
            .withImportOption(location -> location.contains("IT.class"))
            .importPackages("io.peerlink.integration");

    @Test
    void everyClusterWaitsForItsLogFormat() {
        noClasses()
                .should()
                .callMethod(LocalCluster.class, "start")
                .because("Clusters.start also waits for the log format")
                .check(INTEGRATION_TESTS);
    }

    @Test
    void aTestThatPreparesItsOwnProcessesDeclaresThem() {
        assertThat(INTEGRATION_TESTS)
                .filteredOn(test -> test.getMethodCallsFromSelf().stream()
                        .anyMatch(call -> call.getTargetOwner().isEquivalentTo(LocalCluster.class)
                                && call.getName().equals("prepare")))
                .isNotEmpty()
                .allMatch(
                        test -> test.isAnnotatedWith(RouterProcesses.class)
                                || test.getMethodCallsFromSelf().stream()
                                        .anyMatch(call -> call.getTargetOwner().isEquivalentTo(Clusters.class)
                                                && call.getName().equals("inThisJvm")),
                        "has @RouterProcesses, or calls Clusters.inThisJvm");
    }

    @Test
    void noTestDefinesAGeneralTimeout() throws IOException {
        List<String> defining = new ArrayList<>();
        for (Path source : Checkout.javaSources()) {
            String path = Checkout.root().relativize(source).toString();
            if (path.contains("/src/test/")
                    && !NOT_A_TEST.matcher(path).matches()
                    && OWN_TIMEOUT.matcher(Files.readString(source)).find()) {
                defining.add(path);
            }
        }
        assertThat(defining).as("tests that should use Timeouts").isEmpty();
    }
}
