package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.QueueCommand;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Groups and queues are trimmed by their own retention. */
@ExtendWith(ScenarioExtension.class)
final class OwnRetentionTest {
    private static final MessageRetention CONFIGURED = new MessageRetention(30_000, 20_000, 50_000);
    private static final List<String> ALL = List.of("brief", "jobs", "usual", "audit", "archive");

    private final Scenario scenario;

    OwnRetentionTest(Scenario scenario) {
        this.scenario = scenario.peers("ann");
        Stream.of("brief", "usual", "archive").forEach(group -> scenario.execute("ann", Commands.createGroup(group)));
        Stream.of("jobs", "audit").forEach(queue -> scenario.execute("ann", QueueCommands.create(queue, 1, 1_000, 0)));
        keep("brief", 10_000);
        keep("archive", 900_000);
        scenario.apply(QueueCommands.update(
                "ann", "audit", QueueCommand.Update.newBuilder().setRetentionMs(40_000)));
        for (String name : ALL) {
            scenario.execute("ann", Commands.send(name, "text", 1_000_000));
            scenario.apply(OutboxCommands.cancel("ann", name, 1));
        }
    }

    private void keep(String group, long retentionMs) {
        scenario.execute(
                "ann",
                Commands.changeGroup(Commands.change(group, "")
                        .setUpdate(ChangeGroup.Update.newBuilder().setRetentionMs(retentionMs))));
    }

    private List<String> keptAfter(long ms, boolean shortPass) {
        scenario.timeMs += ms;
        scenario.drain();
        TrimView trims = scenario.view().trims();
        scenario.pass(from -> shortPass
                ? trims.shortHistory(from, CONFIGURED, scenario.timeMs, 1)
                : trims.history(from, CONFIGURED, scenario.timeMs, 1));
        return ALL.stream()
                .filter(name -> !scenario.history("ann", name).isEmpty())
                .toList();
    }

    @Test
    void eachIsTrimmedInTurnAndTheMaximumCapsTheLast() {
        for (int gone = 1; gone <= ALL.size(); gone++) {
            assertThat(keptAfter(10_000, false)).isEqualTo(ALL.subList(gone, ALL.size()));
        }
    }

    @Test
    void theShortPassVisitsOnlyShortRetentions() {
        assertThat(keptAfter(60_000, true)).containsExactly("usual", "audit", "archive");
        keep("archive", 1_000);
        assertThat(keptAfter(0, true)).containsExactly("usual", "audit");
    }

    @Test
    void aLongerRetentionKeepsWhatIsStoredAndRestoresNothing() {
        assertThat(keptAfter(10_000, false)).doesNotContain("brief");
        keep("brief", 50_000);
        keep("usual", 50_000);
        assertThat(keptAfter(30_000, false)).containsExactly("usual", "archive");
    }
}
