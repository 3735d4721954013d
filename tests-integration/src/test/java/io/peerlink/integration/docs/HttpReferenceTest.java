package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.structure.Checkout;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.web.OpenApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code docs/http-reference.md} matches {@code openapi.json}. */
final class HttpReferenceTest {
    private static final Pattern OPERATION = Pattern.compile("(?m)^### `(.+)`$");

    @Test
    void thePageIsCurrent(@TempDir Path directory) throws IOException, InterruptedException {
        Tools.require("python3");
        Path generator = Checkout.root().resolve("tests-integration/generate_http_reference.py");

        CommandResult.run(new ProcessBuilder("python3", generator.toString(), "--check"), directory, new byte[0])
                .assertStatus(0);
    }

    @Test
    void everyOperationAppearsOnce() throws IOException {
        String page = Files.readString(Checkout.root().resolve("docs/http-reference.md"));

        List<String> operations =
                OPERATION.matcher(page).results().map(match -> match.group(1)).toList();

        assertThat(operations)
                .containsExactlyInAnyOrderElementsOf(OpenApi.operations().keySet());
    }
}
