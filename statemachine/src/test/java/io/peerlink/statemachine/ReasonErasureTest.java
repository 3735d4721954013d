package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an erasure and an export cover the same failure reasons. */
@ExtendWith(ScenarioExtension.class)
final class ReasonErasureTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    ReasonErasureTest(Scenario scenario) {
        this.scenario = scenario;
    }

    private void reject(String sender, String to, String recipient, String reason) {
        scenario.execute(sender, send(to, "x", TTL_MS));
        if (to.equals("jobs")) {
            long lease = scenario.timeMs;
            scenario.apply(
                    QueueCommands.lease(recipient, to, lease, 1),
                    QueueCommands.settle(
                            recipient,
                            to,
                            lease,
                            QueueCommands.result(QueueCommand.Action.REJECT, 0, 0)
                                    .setReason(reason)));
        } else {
            scenario.execute(
                    recipient,
                    OutboxCommands.reject(
                            scenario.view().inboxState(recipient).orElseThrow().head(), reason));
        }
    }

    private void createGroups() {
        scenario.peers("alice", "bob", "carol")
                .execute("carol", Commands.createGroup("team"), QueueCommands.create("jobs", 1, TTL_MS, 0));
        Stream.of("alice", "bob")
                .forEach(peer -> scenario.execute(peer, Commands.joinGroup("team"), Commands.joinGroup("jobs")));
    }

    private List<String> exported(String peer, String conversation) {
        List<String> reasons = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            EndingView.ReasonPage page = scenario.view().endings().failureReasons(peer, conversation, after, 1);
            page.reasons().forEach(reason -> reasons.add(reason.text()));
            after = page.next();
        } while (!after.isEmpty());
        return reasons;
    }

    private void eraseAlice() {
        scenario.one(OutboxCommands.eraseByOperator("alice", false));
        scenario.drain();
    }

    @ParameterizedTest
    @CsvSource({"15, false", "14, false", "14, true"})
    void theReasonsOfThePeerAndOfItsMessagesAreErasedAndNoOthers(int format, boolean erasedBefore) {
        scenario.format = format;
        createGroups();
        // With a second session, confirmed inbox rows are kept.
        Stream.of("alice", "bob").forEach(peer -> scenario.one(Commands.open(peer, Commands.key(peer), 0)));
        reject("alice", "bob", "bob", "secret of");
        reject("bob", "alice", "alice", "secret by");
        for (String group : List.of("team", "jobs")) {
            reject("alice", group, "bob", "secret of");
            reject("carol", group, "alice", "secret by");
            reject("carol", group, "bob", "kept");
            scenario.execute("alice", Commands.leaveGroup(group));
        }
        scenario.confirmAll("bob");
        assertThat(List.of("alice~bob", "team", "jobs"))
                .allSatisfy(conversation -> assertThat(exported("alice", conversation))
                        .containsExactlyInAnyOrder("secret of", "secret by"));
        if (erasedBefore) {
            eraseAlice();
            assertThat(scenario.tablesWith("secret"))
                    .containsExactly(ColumnFamily.INBOX, ColumnFamily.ENDINGS, ColumnFamily.JOBS);
        }

        scenario.format = Formats.NEWEST;
        eraseAlice();

        assertThat(scenario.tablesWith("secret")).isEmpty();
        assertThat(scenario.tablesWith("kept"))
                .containsExactly(ColumnFamily.INBOX, ColumnFamily.ENDINGS, ColumnFamily.JOBS);
    }

    @Test
    void receiptsThatOutlastedTheirMessagesAreErasedInStepsAndTheInboxStaysReadable() {
        scenario.peers("alice", "bob");
        for (int i = 0; i < 300; i++) {
            reject("bob", "alice", "alice", "secret");
        }
        scenario.execute("bob", send("bob", "older than the rewrite", TTL_MS));
        scenario.confirmAll("alice");
        scenario.tickAfter(Scenario.RETENTION_MS);
        assertThat(scenario.tablesWith("secret")).containsExactly(ColumnFamily.INBOX);
        scenario.restart();

        scenario.one(OutboxCommands.eraseSelf("alice"));
        assertThat(scenario.one(Commands.tick(TTL_MS, TTL_MS, 300))).isEqualTo(new Outcome.Ticked(true));
        assertThat(scenario.bodies("bob")).containsExactly("older than the rewrite");
        scenario.drain();

        assertThat(scenario.tablesWith("secret")).isEmpty();
        assertThat(scenario.receipts("bob")).hasSize(300);
    }

    @Test
    void aReasonForTheJobOfAnErasedSenderIsNotStored() {
        createGroups();
        scenario.apply(scenario.next("alice", send("jobs", "x", TTL_MS)), QueueCommands.lease("bob", "jobs", 1, 1));
        eraseAlice();

        assertThat(scenario.one(QueueCommands.settle(
                        "bob",
                        "jobs",
                        1,
                        QueueCommands.result(QueueCommand.Action.RELEASE, 1, 1).setReason("secret"))))
                .isEqualTo(new Outcome.JobsSettled(List.of()));

        assertThat(scenario.tablesWith("secret")).isEmpty();
    }
}
