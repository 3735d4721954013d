package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.EndDelivery;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.StateView.RecipientState;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests replies, and messages that their recipient acknowledges or rejects ahead of its cursor. */
@ExtendWith(ScenarioExtension.class)
final class ReplyTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    ReplyTest(Scenario scenario) {
        this.scenario = scenario;
    }

    @BeforeEach
    void sendRequest() {
        scenario.peers("alice", "bob", "eve");
        Request.Builder request = Commands.send("bob", "ping", TTL_MS).toBuilder();
        request.getSendMessageBuilder().setNoReceipts(true);
        scenario.execute("alice", request.build());
    }

    @Test
    void onlyTheFirstReplyOfARecipientCounts() {
        scenario.execute("eve", reply("alice~bob", 1, "forged"));
        assertThat(replyText("alice~bob")).isEmpty();

        assertThat(scenario.apply(scenario.next("bob", reply("alice~bob", 1, "pong"), reply("alice~bob", 1, "again")))
                        .effects())
                .contains(new Effect.RequestsAnswered("alice~bob", 1, 1));
        assertThat(replyText("alice~bob")).contains("pong");
        assertThat(scenario.view().chat().reply("eve", "alice~bob", 1)).isEmpty();
    }

    @Test
    void aJobIsAnsweredOnlyByAWorkerThatLeasedIt() {
        scenario.execute("alice", QueueCommands.create("jobs", 2, 500, 100), QueueCommands.jobs("jobs", 1, TTL_MS));
        scenario.execute("eve", Commands.joinGroup("jobs"), reply("jobs", 1, "forged"));
        scenario.execute("bob", Commands.joinGroup("jobs"));
        scenario.one(QueueCommands.lease("bob", "jobs", 7, 1));
        scenario.execute("bob", reply("jobs", 1, "done"));

        assertThat(replyText("jobs")).contains("done");
    }

    @Test
    void acknowledgingAReplyLeavesEarlierMessagesPending() {
        scenario.execute("bob", Commands.send("alice", "unrelated", TTL_MS), reply("alice~bob", 1, "pong"));
        scenario.execute(
                "alice",
                end(
                        scenario.view()
                                .chat()
                                .reply("alice", "alice~bob", 1)
                                .orElseThrow()
                                .inboxSequence(),
                        false));

        assertThat(scenario.bodies("alice")).containsExactly("unrelated");
        assertThat(scenario.state("bob", "alice~bob", 2, "alice")).isEqualTo(RecipientState.SENT);
        assertThat(scenario.state("bob", "alice~bob", 3, "alice")).isEqualTo(RecipientState.DELIVERED);
        scenario.confirmAll("alice");
        assertThat(scenario.receipts("bob"))
                .containsExactly("DELIVERED alice alice~bob 3..3", "DELIVERED alice alice~bob 2..2");
    }

    @Test
    void acknowledgedRepliesLeaveTheInboxWithoutAGapAndAreTrimmed() {
        scenario.execute("bob", reply("alice~bob", 1, "pong"));
        scenario.execute("alice", end(1, false));

        assertThat(scenario.view().inboxState("alice").orElseThrow().cursor()).isEqualTo(1);
        assertThat(scenario.view()
                        .continueInbox("alice", 0, StateView.InboxFilter.ALL, 10, 1_000)
                        .entries())
                .isEmpty();
        scenario.confirmAll("bob");
        scenario.tickAfter(Scenario.RETENTION_MS);
        assertThat(scenario.rows())
                .containsEntry(ColumnFamily.REPLIES, 0)
                .containsEntry(ColumnFamily.MESSAGES, 0)
                .containsEntry(ColumnFamily.ENDINGS, 0)
                .containsEntry(ColumnFamily.INBOX, 0);
    }

    @Test
    void aRejectedMessageStaysFailedWhenTheCursorAndTheReadMarkPassIt() {
        scenario.execute(
                "eve",
                Commands.send("alice", "a", TTL_MS),
                Commands.send("alice", "b", TTL_MS),
                Commands.send("alice", "c", TTL_MS));
        scenario.execute("alice", end(2, true), end(2, true));
        assertThat(scenario.bodies("alice")).containsExactly("a", "c");

        scenario.confirmAll("alice");
        scenario.execute("alice", Commands.markRead("alice~eve", 0));

        assertThat(scenario.receipts("eve"))
                .containsExactly(
                        "FAILED alice alice~eve 2..2",
                        "DELIVERED alice alice~eve 1..1",
                        "DELIVERED alice alice~eve 3..3",
                        "READ alice alice~eve 1..1",
                        "READ alice alice~eve 3..3");
        assertThat(scenario.view()
                        .status("eve", "alice~eve", 2, false, "", 1)
                        .orElseThrow()
                        .recipients()
                        .get(0)
                        .failure())
                .contains(new StateView.FailureView("bad input", 3));
        assertThat(scenario.executeOne("alice", end(3, true)))
                .isEqualTo(Scenario.refused(Rejection.ALREADY_ACKNOWLEDGED));
        assertThat(scenario.executeOne("alice", end(4, true)))
                .isEqualTo(Scenario.refused(Rejection.CURSOR_BEYOND_HEAD));
        assertThat(scenario.executeOne("eve", end(1, true)))
                .as("a receipt")
                .isEqualTo(Scenario.refused(Rejection.BAD_REQUEST));
    }

    private Optional<String> replyText(String conversation) {
        return scenario.view()
                .chat()
                .reply("alice", conversation, 1)
                .map(reply -> reply.message().bodies().get(0).toStringUtf8());
    }

    private static Request reply(String conversation, long sequence, String text) {
        Request.Builder reply = Commands.send("alice", text, TTL_MS).toBuilder();
        reply.getSendMessageBuilder().setReplyToConversation(conversation).setReplyToSequence(sequence);
        return reply.build();
    }

    private static Request end(long inboxSequence, boolean failed) {
        return Request.newBuilder()
                .setEndDelivery(EndDelivery.newBuilder()
                        .setInboxSequence(inboxSequence)
                        .setFailed(failed)
                        .setReason("bad input")
                        .setAttempts(3))
                .build();
    }
}
