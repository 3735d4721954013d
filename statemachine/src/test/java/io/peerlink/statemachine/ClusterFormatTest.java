package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RaiseFormat;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.state.Tables;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterFormatTest {
    private static final Command RAISE = Command.newBuilder()
            .setRaiseFormat(RaiseFormat.newBuilder().setFormat(Formats.NEWEST))
            .build();

    @Test
    void checkpointKeepsTheOldFormatUntilTheFormatIsRaised(@TempDir Path directory) {
        try (Scenario scenario = new Scenario(directory)) {
            scenario.format = Formats.BASELINE;
            scenario.peers("alice");

            var applied = scenario.stored(rows -> rows.get(Tables.APPLIED, Tables.appliedKey()));

            assertThat(scenario.view().clusterFormat()).isEqualTo(10);
            assertThat(applied).extracting("format", "clusterFormat").containsExactly(3, 0);
            assertThat(prepare(scenario, directory).format()).isEqualTo(3);
        }
    }

    @Test
    void raisedFormatSurvivesAnOlderEntryAndACheckpoint(@TempDir Path directory) {
        Checkpoint checkpoint;
        try (Scenario scenario = new Scenario(directory)) {
            assertThat(scenario.one(RAISE)).isEqualTo(new Outcome.FormatRaised());
            // The leader may have built the next entry before it applied the raise.
            scenario.format = Formats.BASELINE;
            scenario.tick();
            checkpoint = prepare(scenario, directory);
        }

        assertThat(checkpoint.format()).isEqualTo(13);
        try (StateMachine reopened = StateMachine.open(directory.resolve("reopened"), checkpoint)) {
            assertThat(reopened.view().clusterFormat()).isEqualTo(Formats.NEWEST);
        }
    }

    private static Checkpoint prepare(Scenario scenario, Path directory) {
        return scenario.machine.prepareCheckpoint(directory.resolve("checkpoints"), directory.resolve("prepared"));
    }
}
