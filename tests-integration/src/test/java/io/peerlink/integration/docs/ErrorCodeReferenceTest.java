package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.ErrorCode;
import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/bad-input.md} lists every error code with the exit code that the command line uses for it. */
final class ErrorCodeReferenceTest {
    @Test
    void everyCodeIsListedWithItsExitCode() throws IOException {
        String reference = Files.readString(Checkout.root().resolve("docs/bad-input.md"));

        for (ErrorCode code : ErrorCode.values()) {
            int exitCode = ExitCode.of(code).number();
            assertThat(reference).containsPattern("\\| `" + code + "` \\| [a-z ]+ \\| " + exitCode + " \\|");
        }
    }
}
