package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Scripts that read a release's JSON output recognize this build's events. */
final class EventTypesTest {
    @Test
    void theCommandLineKeepsEveryReleasedType() throws IOException {
        for (Path baseline : Baseline.all(Baseline.CLI_EVENT_TYPES)) {
            assertThat(Files.readAllLines(baseline))
                    .as("%s", baseline)
                    .contains("groupcreated")
                    .isSubsetOf(Baseline.eventTypes());
        }
    }
}
