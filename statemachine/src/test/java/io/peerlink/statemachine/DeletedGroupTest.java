package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A deleted group leaves only the rows that are kept for good, and no periodic work. */
@ExtendWith(ScenarioExtension.class)
final class DeletedGroupTest {
    private static final MessageRetention CONFIGURED = new MessageRetention(900_000, 900_000, 900_000);

    private final Scenario scenario;

    DeletedGroupTest(Scenario scenario) {
        this.scenario = scenario.peers("ann", "bob");
        scenario.execute(
                "ann",
                Commands.createGroup("brief"),
                Commands.changeGroup(Commands.change("brief", "")
                        .setUpdate(ChangeGroup.Update.newBuilder().setRetentionMs(1_000))));
    }

    @Test
    void itsBansAreDeleted() {
        scenario.execute("ann", Commands.remove("brief", "bob", true), Commands.delete("brief"));

        assertThat(rows(ColumnFamily.BANS)).isZero();
    }

    @Test
    void itLeavesTheShortPassOnceItsLastMessageIsTrimmed() {
        scenario.execute("bob", Commands.joinGroup("brief"));
        scenario.execute("ann", Commands.send("brief", "text", 1_000_000), Commands.delete("brief"));
        runShortPasses();
        assertThat(rows(ColumnFamily.SHORT_RETENTIONS))
                .as("while a message is pending")
                .isOne();

        scenario.confirmAll("bob");
        runShortPasses();

        assertThat(List.of(ColumnFamily.SHORT_RETENTIONS, ColumnFamily.MESSAGES, ColumnFamily.TENURES))
                .allSatisfy(table -> assertThat(rows(table)).as(table.name()).isZero());
    }

    @Test
    void itLeavesTheShortPassAtOnceIfItHasNoMessages() {
        scenario.execute("ann", Commands.send("brief", "text", 1_000_000));
        runShortPasses();
        assertThat(rows(ColumnFamily.SHORT_RETENTIONS))
                .as("while the group exists")
                .isOne();

        scenario.execute("ann", Commands.delete("brief"));

        assertThat(rows(ColumnFamily.SHORT_RETENTIONS)).isZero();
    }

    private void runShortPasses() {
        for (int pass = 0; pass < 3; pass++) {
            scenario.tickAfter(2_000);
            scenario.pass(from -> scenario.view().trims().shortHistory(from, CONFIGURED, scenario.timeMs, 100));
        }
    }

    private int rows(ColumnFamily table) {
        return scenario.rows().getOrDefault(table, 0);
    }

    @Test
    void aListOfQueuesReadsNoFurtherRowOfADeletedQueue() {
        for (int i = 0; i < 50; i++) {
            scenario.execute("ann", QueueCommands.create("queue" + i, 1, 1_000, 0), Commands.delete("queue" + i));
        }
        scenario.restart();
        long before = scenario.machine.storeOperations().gets();

        assertThat(scenario.view().queues().all("", 10)).isEmpty();

        assertThat(scenario.machine.storeOperations().gets() - before).isZero();
    }
}
