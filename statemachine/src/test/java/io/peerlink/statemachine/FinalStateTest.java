package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.state.FinalStates;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The records that outlast a trimmed message. alice sends, and bob and carol are members of the group "team" and the queue "jobs". */
@ExtendWith(ScenarioExtension.class)
final class FinalStateTest {
    private static final long TTL_MS = 1_000_000;
    private static final String TEAM = "team";
    private static final String JOBS = "jobs";

    private final Scenario scenario;

    FinalStateTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", Commands.createGroup(TEAM), QueueCommands.create(JOBS, 3, TTL_MS, 0));
        Stream.of("bob", "carol")
                .forEach(peer -> scenario.execute(peer, Commands.joinGroup(TEAM), Commands.joinGroup(JOBS)));
    }

    private static Command keyed(String to, long key) {
        return TokenCommands.submitOnce(
                TokenCommands.byKey("alice"), to, key, "content", Commands.send(to, "secret", TTL_MS));
    }

    private void reply(String replier, String conversation) {
        Request.Builder reply = Commands.send("alice", "from " + replier, TTL_MS).toBuilder();
        reply.getSendMessageBuilder().setReplyToConversation(conversation).setReplyToSequence(1);
        scenario.execute(replier, reply.build());
    }

    private Optional<String> replier(String conversation) {
        return scenario.view()
                .chat()
                .reply("alice", conversation, 1)
                .map(reply -> reply.message().sender());
    }

    private void confirmJob() {
        scenario.apply(QueueCommands.settle("bob", JOBS, 1, QueueCommands.result(QueueCommand.Action.CONFIRM, 1, 1)));
    }

    private List<String> states(String conversation, long sequence) {
        assertThat(scenario.view().trace(conversation, sequence, false, "", 1))
                .as("the stored message")
                .isEmpty();
        return scenario.view().endings().finalStatus("alice", conversation, sequence).stream()
                .flatMap(known -> known.status().recipients().stream())
                .map(recipient -> recipient.peer() + " " + recipient.state())
                .toList();
    }

    @Test
    void eachRecipientsStateLastsAsLongAsTheKey() {
        scenario.apply(keyed(TEAM, 1), scenario.next("alice", Commands.send(TEAM, "secret", TTL_MS)), keyed(TEAM, 2));
        scenario.execute("bob", OutboxCommands.reject(3, "secret"));
        scenario.confirmAll("bob");
        scenario.execute("bob", Commands.markRead(TEAM, 1));
        scenario.apply(Commands.advance("carol", 1), scenario.next("carol", Commands.leaveGroup(TEAM)));
        Stream.of("alice", "carol").forEach(scenario::confirmAll);

        scenario.sweep(0);

        assertThat(states(TEAM, 1)).containsExactly("bob READ", "carol DELIVERED");
        assertThat(states(TEAM, 2)).isEmpty();
        assertThat(states(TEAM, 3)).containsExactly("bob FAILED", "carol LEFT");
        assertThat(scenario.view().endings().finalStatus("bob", TEAM, 1)).isEmpty();
        assertThat(scenario.tablesWith("secret")).isEmpty();
        scenario.timeMs += FinalStates.RETENTION_MS;
        scenario.drain();
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.FINAL_STATES, 0)
                .containsEntry(ColumnFamily.IDEMPOTENCY_KEYS, 0);
    }

    @Test
    void aMessageThatOutlastsItsKeyLeavesNoRow() {
        scenario.apply(keyed("bob", 1));
        scenario.confirmAll("bob");

        scenario.tickAfter(FinalStates.RETENTION_MS);

        assertThat(states("alice~bob", 1)).isEmpty();
    }

    @Test
    void aLargeGroupKeepsEveryStateButNotEveryRecipient() {
        for (int i = 100; i < 200; i++) {
            scenario.peers("peer" + i).execute("peer" + i, Commands.joinGroup(TEAM));
        }
        scenario.apply(keyed(TEAM, 1));
        scenario.apply(IntStream.range(100, 199)
                .mapToObj(i -> Commands.advance("peer" + i, 1))
                .toArray(Command[]::new));
        Stream.of("bob", "carol").forEach(scenario::confirmAll);
        scenario.apply(OutboxCommands.cancel("alice", TEAM, 1));

        scenario.sweep(0);

        assertThat(states(TEAM, 1)).hasSize(101).contains("peer199 CANCELLED");
        assertThat(scenario.view()
                        .endings()
                        .finalStatus("alice", TEAM, 1)
                        .orElseThrow()
                        .partial())
                .isTrue();
    }

    @Test
    void aJobKeepsItsWorkerWhoCanStillReply() {
        scenario.apply(keyed(JOBS, 1), QueueCommands.lease("bob", JOBS, 1, 1));
        confirmJob();
        scenario.sweep(0);

        reply("carol", JOBS);
        reply("bob", JOBS);

        assertThat(states(JOBS, 1)).containsExactly("bob DELIVERED");
        assertThat(replier(JOBS)).contains("bob");
    }

    @Test
    void aStoredReplyOutlastsItsRequestAndAFalseClaimStaysIgnored() {
        scenario.peers("dave")
                .execute(
                        "alice",
                        Commands.send(JOBS, "question", TTL_MS),
                        Commands.send(TEAM, "question", TTL_MS),
                        Commands.send("bob", "question", TTL_MS));
        scenario.apply(QueueCommands.lease("bob", JOBS, 1, 1));
        reply("carol", JOBS);
        reply("dave", TEAM);
        List<String> conversations = List.of(JOBS, TEAM, "alice~bob");
        conversations.forEach(conversation -> reply("bob", conversation));
        confirmJob();
        Stream.of("bob", "carol").forEach(scenario::confirmAll);
        scenario.execute("bob", Commands.leaveGroup(TEAM));

        scenario.sweep(0);

        for (String conversation : conversations) {
            assertThat(states(conversation, 1)).isEmpty();
            assertThat(replier(conversation)).as(conversation).contains("bob");
        }
    }
}
