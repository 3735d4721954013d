package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.statemachine.store.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How bodies are stored on the lowest level. */
@ExtendWith(ScenarioExtension.class)
final class StoredBytesTest {
    @Test
    void smallRowsAreCompressed(Scenario scenario) throws IOException {
        assertThat(Files.size(store(scenario, "a sentence that repeats ".repeat(30), 100)))
                .isLessThan(72_000 / 3);
    }

    /** A router serves clients before it has verified all of a large checkpoint. */
    @ParameterizedTest
    @CsvSource({"0, .sst", "2000, .blob"})
    void aFlippedBitFailsTheRead(int padding, String extension, Scenario scenario) throws IOException {
        Path file = store(scenario, "Pay 100 euros" + " ".repeat(padding), 1);
        assertThat(file.toString()).endsWith(extension);
        // A checkpoint would refuse a new file that is already damaged.
        scenario.restart();
        Files.writeString(
                file,
                Files.readString(file, StandardCharsets.ISO_8859_1).replace("Pay 100", "Pay 900"),
                StandardCharsets.ISO_8859_1);
        scenario.restart();

        assertThatThrownBy(() -> scenario.history("bob", "alice~bob")).isInstanceOf(StoreException.class);
        assertThatThrownBy(() -> scenario.machine.purgeTables(2, Long.MAX_VALUE))
                .as("a compaction")
                .isInstanceOf(StoreException.class);
    }

    private static Path store(Scenario scenario, String body, int messages) {
        scenario.peers("alice", "bob");
        for (int i = 0; i < messages; i++) {
            scenario.execute("alice", Commands.send("bob", body, Scenario.TTL_MS));
        }
        assertThat(scenario.machine.purgeTables(1, Long.MAX_VALUE)).isTrue();
        return scenario.liveDirectory()
                .resolve(FileSearch.namesWith(scenario.liveDirectory(), body).get(0));
    }
}
