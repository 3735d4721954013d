package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the manual shows the examples that {@link PatternsIT} runs. */
final class PatternsTest {
    @ParameterizedTest
    @CsvSource({"JobsExample,services", "RequestExample,java-sdk", "ChatExample,java-sdk"})
    void thePageShowsTheExampleThatRuns(String name, String page) throws IOException {
        String source = Files.readString(Checkout.root()
                .resolve("tests-integration/src/test/java/io/peerlink/integration/docs/" + name + ".java"));
        String example = source.split("// \\[example]\n", 3)[1];

        assertThat(Files.readString(Checkout.root().resolve("docs/" + page + ".md")))
                .contains("```java\n" + example.stripIndent().stripTrailing() + "\n```");
        assertThat(source.lines()).hasSizeLessThan(60);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ShopApplication", "Payments", "NightlyClose"})
    void theServicesPageShowsTheSpringExample(String name) throws IOException {
        String source = Files.readString(
                Checkout.root().resolve("client/spring-example/src/main/java/com/example/shop/" + name + ".java"));

        assertThat(Files.readString(Checkout.root().resolve("docs/services.md")))
                .contains(source.split("// \\[example]\n", 3)[1].stripIndent().stripTrailing());
    }
}
