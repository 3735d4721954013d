package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.structure.Checkout;
import io.peerlink.integration.support.web.OpenApi;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/http-reference.md} covers {@code openapi.json}. */
final class HttpReferenceTest {
    private static final Pattern OPERATION = Pattern.compile("(?m)^### `(.+)`$");

    @Test
    void everyOperationAppearsOnce() throws IOException {
        String page = Files.readString(Checkout.root().resolve("docs/http-reference.md"));

        List<String> operations =
                OPERATION.matcher(page).results().map(match -> match.group(1)).toList();

        assertThat(operations)
                .containsExactlyInAnyOrderElementsOf(OpenApi.operations().keySet());
    }
}
