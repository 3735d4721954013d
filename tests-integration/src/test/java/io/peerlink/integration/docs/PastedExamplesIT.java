package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.InProcessRouter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Pastes the manual's Java examples into the program of {@code docs/java-sdk.md}, and runs it as that page says. */
@Tag("parallel")
@Tag("extended")
final class PastedExamplesIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\n(.*?)```");

    @Test
    void theProgramRunsEveryExample(@TempDir Path directory) throws IOException, InterruptedException {
        List<String> sdk = blocks("java-sdk.md");
        List<String> examples = List.of(blocks("services.md").get(0), sdk.get(2), sdk.get(3));
        String program = sdk.get(1)
                .replace("localhost:7401", ROUTER.address())
                .replace("// Paste the example here.", "{" + String.join("}{", examples) + "}");
        Files.writeString(directory.resolve("Example.java"), program);
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        ProcessBuilder command = new ProcessBuilder(
                        java.toString(), "-cp", Distribution.home() + "/lib/*", "Example.java")
                .directory(directory.toFile());

        CommandResult result = CommandResult.run(command, directory, new byte[0]);

        assertThat(result.assertStatus(0).output().lines())
                .contains("8 squared is 64", "HELLO", "ben (1 unread): Lunch?");
    }

    private static List<String> blocks(String page) throws IOException {
        return JAVA_BLOCK
                .matcher(Files.readString(Distribution.checkout().resolve("docs/" + page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
