package io.peerlink.integration.torture.plant;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.byteman.check.RuleCheck;
import org.jboss.byteman.check.RuleCheckResult;
import org.junit.jupiter.api.Test;

/** Byteman silently skips a rule whose target no longer exists, so its bug would never be planted. */
final class RulesTest {
    private static final Pattern PLACE = Pattern.compile("CLASS (\\S+)\nMETHOD ([\\w<>]+)");

    @Test
    void everyRuleTargetsAnExistingMethod() throws Exception {
        int places = 0;
        for (Path script : scripts()) {
            List<MatchResult> found =
                    PLACE.matcher(Files.readString(script)).results().toList();
            assertThat(found).as("rule targets in %s", script).isNotEmpty();
            for (MatchResult place : found) {
                Class<?> named = Class.forName(place.group(1), false, RulesTest.class.getClassLoader());
                Stream<String> methods =
                        Arrays.stream(named.getDeclaredMethods()).map(method -> method.getName());
                assertThat(Stream.concat(methods, Stream.of("<init>", "<clinit>")))
                        .as("%s in %s", named, script)
                        .contains(place.group(2));
                places++;
            }
        }
        assertThat(places).isGreaterThan(30);
    }

    /** Byteman disables a rule that names a missing method or field, and the router runs on without the bug. */
    @Test
    void everyRuleTypeChecks() throws IOException {
        RuleCheck check = new RuleCheck();
        scripts().forEach(script -> check.addRuleFile(script.toString()));
        check.checkRules();

        RuleCheckResult result = check.getResult();
        assertThat(List.of(
                        result.getErrorMessages(),
                        result.getParseErrorMessages(),
                        result.getTypeErrorMessages(),
                        result.getWarningMessages(),
                        result.getTypeWarningMessages()))
                .allSatisfy(messages -> assertThat(messages).isEmpty());
    }

    private static List<Path> scripts() throws IOException {
        try (Stream<Path> files = Files.walk(Checkout.root().resolve("tests-integration/src/test/resources"))) {
            return files.filter(file -> file.toString().endsWith(".btm")).toList();
        }
    }
}
