package io.peerlink.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.GroupMember;
import io.peerlink.client.GroupRole;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.MessageStatus.RecipientStatus;
import io.peerlink.client.MessageStatus.State;
import io.peerlink.client.PendingMessages;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ResultTablesTest {
    private static final Instant SENT = Instant.parse("2026-01-02T03:00:00Z");
    private static final Instant FIRST = SENT.plusSeconds(1);
    private static final Instant SECOND = SENT.plusSeconds(2);
    private static final Instant THIRD = SENT.plusSeconds(3);
    private static final Instant END = SENT.plusSeconds(3600);

    private static List<List<Object>> trace(RecipientStatus... recipients) {
        return ResultTables.trace(
                        new MessageStatus(
                                new MessageId("team", 1),
                                "alice",
                                new MessageStatus.LogPlace(4, 17),
                                SENT,
                                END,
                                List.of(recipients),
                                Optional.empty(),
                                false),
                        OutputFormat.PLAIN)
                .rows();
    }

    @Test
    void traceListsEachRecipientsEventsChronologically() {
        assertThat(trace(
                        new RecipientStatus("ann", State.READ, THIRD, Optional.of(FIRST), Optional.empty()),
                        new RecipientStatus("ben", State.SENT, SENT, Optional.empty(), Optional.empty()),
                        new RecipientStatus("cat", State.LEFT, SECOND, Optional.empty(), Optional.empty())))
                .containsExactly(
                        List.of(SENT, "sent", "alice", "log index 17, term 4"),
                        List.of(FIRST, "delivered", "ann", ""),
                        List.of(SECOND, "left", "cat", "the group, before delivery"),
                        List.of(THIRD, "read", "ann", ""),
                        List.of(END, "expires", "ben", "waits until then"));
    }

    @Test
    void jsonRowsIncludeTheTotalPendingCount() {
        MessageId id = new MessageId("team", 1);
        PendingMessages pending = new PendingMessages(250, false, List.of(new PendingMessages.Entry(id, "alice")));

        Table json = ResultTables.pending(pending, OutputFormat.JSON);

        assertThat(json.json(json.rows().get(0)))
                .hasToString("{\"id\":\"team/1\",\"sender\":\"alice\",\"waiting\":250}");
        assertThat(ResultTables.pending(pending, OutputFormat.PLAIN).rows())
                .containsExactly(List.of("team/1", "alice"));
    }

    @Test
    void traceShowsRecipientsThatNeverReceivedTheMessage() {
        assertThat(trace(
                        new RecipientStatus("ann", State.EXPIRED, END, Optional.empty(), Optional.empty()),
                        new RecipientStatus("ben", State.DELIVERED, FIRST, Optional.of(FIRST), Optional.empty())))
                .containsExactly(
                        List.of(SENT, "sent", "alice", "log index 17, term 4"),
                        List.of(FIRST, "delivered", "ben", ""),
                        List.of(END, "expired", "ann", ""));
    }

    @Test
    void displayNamesLeavePlainLinesUnchanged() {
        List<GroupMember> members = List.of(new GroupMember("ann", Instant.EPOCH, GroupRole.OWNER, "Ann\u202e"));

        assertThat(ResultTables.members(members, OutputFormat.PLAIN).columns())
                .containsExactly("peer", "since", "role");
        assertThat(ResultTables.members(members, OutputFormat.TABLE).aligned().get(1))
                .endsWith("Ann\ufffd");
    }
}
