package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.store.ColumnFamily;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Text that was stored in log format 15, and how format 16 treats it. */
@ExtendWith(ScenarioExtension.class)
final class TextMigrationTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    TextMigrationTest(Scenario scenario) {
        scenario.format = Formats.VERSION_0_4;
        this.scenario = scenario.peers("alice", "bob");
    }

    private static Request titled(String group, String title) {
        Request.Builder create = Commands.createGroup(group).toBuilder();
        create.getCreateGroupBuilder().setTitle(title);
        return create.build();
    }

    private void sendJob(String hash, String canonicalHash) {
        Request.Builder job = QueueCommands.ordered(Commands.send("jobs", "work", TTL_MS), hash).toBuilder();
        job.getSendMessageBuilder().setCanonicalOrderKey(canonicalHash);
        scenario.execute("alice", job.build());
    }

    private QueueView.State job(long sequence) {
        return scenario.view()
                .trace("jobs", sequence, false, "", 1)
                .flatMap(StateView.MessageStatus::job)
                .orElseThrow()
                .state();
    }

    @Test
    void theTitlesOfDeletedGroupsAreDeleted() {
        scenario.execute("alice", titled("alive", "kept"));
        for (int i = 0; i < 150; i++) {
            scenario.execute("alice", titled("group" + i, "secret"), Commands.delete("group" + i));
        }
        assertThat(scenario.tablesWith("secret")).containsExactly(ColumnFamily.GROUPS);

        scenario.format = Formats.VERSION_0_5;
        scenario.drain();

        assertThat(scenario.tablesWith("secret")).isEmpty();
        assertThat(scenario.tablesWith("kept")).containsExactly(ColumnFamily.GROUPS);
    }

    @Test
    void repeatingAnErasureDeletesTheInstanceLabels() {
        scenario.execute("alice", QueueCommands.create("jobs", 3, TTL_MS, 0), Commands.send("jobs", "work", TTL_MS));
        scenario.execute("bob", Commands.joinGroup("jobs"));
        Command.Builder lease = QueueCommands.lease("bob", "jobs", 1, 1).toBuilder();
        lease.getQueueCommandBuilder().getLeaseBuilder().setInstance("secret");
        scenario.apply(
                lease.build(),
                QueueCommands.settle("bob", "jobs", 1, QueueCommands.result(QueueCommand.Action.CONFIRM, 1, 1)),
                OutboxCommands.eraseSelf("bob"));
        scenario.drain();
        assertThat(scenario.tablesWith("secret")).containsExactly(ColumnFamily.JOBS);

        scenario.format = Formats.VERSION_0_5;
        scenario.apply(OutboxCommands.eraseByOperator("bob", false));
        scenario.drain();

        assertThat(scenario.tablesWith("secret")).isEmpty();
    }

    @Test
    void aKeyThatIsNotCanonicalKeepsItsOrderAcrossTheRaise() {
        scenario.execute("alice", QueueCommands.create("jobs", 3, TTL_MS, 0));
        sendJob("typed", "canonical");

        scenario.format = Formats.VERSION_0_5;
        sendJob("typed", "canonical");
        assertThat(job(2)).isEqualTo(QueueView.State.BLOCKED);

        scenario.apply(QueueCommands.purgeWaiting("alice", "jobs", 0));
        sendJob("canonical", "");
        sendJob("typed", "canonical");
        assertThat(job(4)).isEqualTo(QueueView.State.BLOCKED);
    }
}
