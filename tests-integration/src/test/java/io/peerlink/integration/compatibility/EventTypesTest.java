package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Scripts that read a release's JSON output recognize this build's events. */
final class EventTypesTest {
    @Test
    void theCommandLineKeepsTheDocumentedTypes() throws IOException {
        Path baseline = Baseline.last(Baseline.CLI_EVENT_TYPES);

        assertThat(Files.readAllLines(baseline))
                .filteredOn(Manual.beside(baseline)::shows)
                .contains("groupcreated")
                .isSubsetOf(Baseline.eventTypes());
    }
}
