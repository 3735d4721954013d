package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.TimelineView.Filter;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the threads, mentions, reactions and dates of imported rooms. */
@ExtendWith(ScenarioExtension.class)
final class ImportedRoomTest {
    private final Scenario scenario;

    ImportedRoomTest(Scenario scenario) {
        this.scenario = scenario.users("shop", "ann", "bob", "cyd").peers("api");
        scenario.timeMs = 1_000_000;
        scenario.apply(BackEndCommands.grant("api", "shop"), BackEndCommands.putSharedGroup("api", "shop", "room"));
    }

    private static BackEndCommand.Imported.Builder by(String sender) {
        return BackEndCommands.imported(sender, 7, "text").toBuilder();
    }

    private static BackEndCommand.ImportedReaction reaction(String key, String... peers) {
        return BackEndCommand.ImportedReaction.newBuilder()
                .setKey(key)
                .addAllPeers(List.of(peers))
                .build();
    }

    private Outcome importInto(String group, long after, BackEndCommand.Imported.Builder... messages) {
        return scenario.one(BackEndCommands.importMessages(
                "api",
                "shop",
                group,
                after,
                Stream.of(messages)
                        .map(BackEndCommand.Imported.Builder::build)
                        .toArray(BackEndCommand.Imported[]::new)));
    }

    private List<ChatView.Conversation> list(String peer) {
        return scenario.view()
                .chat()
                .conversations(peer, ChatView.ListPosition.START, 10)
                .orElseThrow()
                .conversations();
    }

    @Test
    void threadsAndMentionsSpanCommandsAndLeaveNothingUnread() {
        importInto(
                "room",
                0,
                by("ann").setEditedAtMs(9),
                by("bob").setThread(1),
                by("bob").addMentions("cyd"));
        importInto(
                "room",
                3,
                by("cyd").setThread(2),
                by("cyd").setThread(4).setRetracted(true).clearBody());
        scenario.one(BackEndCommands.putGroup("api", "shop", "room", "ann", "cyd"));
        scenario.restart();

        assertThat(RoomCommands.sequences(scenario, "ann", "room", Filter.thread(1)))
                .containsExactly(2L, 4L, 5L);
        assertThat(RoomCommands.sequences(scenario, "ann", "room", Filter.MENTIONS))
                .containsExactly(2L, 4L);
        assertThat(RoomCommands.sequences(scenario, "cyd", "room", Filter.MENTIONS))
                .containsExactly(3L);
        TimelineView.Message root = RoomCommands.message(scenario, "ann", "room", 1);
        assertThat(root.replies()).isEqualTo(new TimelineView.Replies(3, 5));
        assertThat(root.content().editedAtMs()).isEqualTo(9);
        assertThat(list("cyd"))
                .singleElement()
                .extracting(ChatView.Conversation::unreadMentions)
                .hasToString("0");
    }

    @Test
    void aReplyCannotPrecedeItsRoot() {
        for (long thread : List.of(2L, 3L, -1L)) {
            assertThat(importInto("room", 0, by("ann"), by("bob").setThread(thread)))
                    .isEqualTo(new Outcome.Refused(Rejection.BAD_REQUEST));
        }
    }

    @Test
    void reactionsMergeTheirSpellingsAndCanBeTakenBack() {
        importInto(
                "room",
                0,
                by("ann")
                        .addReactions(reaction("\u2764\ufe0f", "bob", "cyd"))
                        .addReactions(reaction("ok", "api", "nobody"))
                        .addReactions(reaction("\u2764", "ann", "bob")));
        scenario.one(BackEndCommands.putGroup("api", "shop", "room", "bob"));

        assertThat(RoomCommands.message(scenario, "bob", "room", 1).reactions())
                .containsExactly(
                        new TimelineView.Reaction("\u2764\ufe0f", 3, true), new TimelineView.Reaction("ok", 1, false));
        assertThat(scenario.view().timelines().reactors("room", 1, "ann", 2))
                .extracting(TimelineView.Reactor::peer)
                .containsExactly("api", "bob");

        scenario.one(OutboxCommands.retract("api", "room", 1));
        scenario.drain();
        assertThat(scenario.view().timelines().reactors("room", 0, "", 10)).isEmpty();
    }

    @Test
    void anErasureFindsTheMentionsAndReactionsOfAUserThatNeverJoinedOrWrote() {
        importInto("room", 0, by("ann").addMentions("bob").addMentions("cyd").addReactions(reaction("ok", "cyd")));

        scenario.one(OutboxCommands.eraseSelf("cyd"));
        scenario.drain();
        importInto("room", 1, by("ann").addMentions("cyd").addReactions(reaction("ok", "cyd")));

        assertThat(scenario.tablesWith("cyd"))
                .doesNotContain(
                        ColumnFamily.MESSAGES, ColumnFamily.LABELS, ColumnFamily.REACTIONS, ColumnFamily.REACTORS);
        assertThat(RoomCommands.message(scenario, "api", "room", 1)
                        .content()
                        .labels()
                        .mentions())
                .containsExactly("bob");
    }

    @Test
    void trimmingDeletesEveryImportedRow() {
        importInto(
                "room",
                0,
                by("ann").addReactions(reaction("ok", "cyd")),
                by("bob").setThread(1).addMentions("cyd"));

        scenario.tickAfter(Scenario.RETENTION_MS + 100);
        scenario.drain();

        for (ColumnFamily table : List.of(
                ColumnFamily.LABELS, ColumnFamily.REACTIONS, ColumnFamily.REACTORS, ColumnFamily.CHANGED_MESSAGES)) {
            assertThat(scenario.rows()).containsEntry(table, 0);
        }
    }

    @Test
    void sendersTakeThePlacesOfARoomForTwo() {
        Command.Builder put = BackEndCommands.putSharedGroup("api", "shop", "two").toBuilder();
        put.getBackEndCommandBuilder().getPutGroupBuilder().getGroupBuilder().setPair(true);
        scenario.one(put.build());

        assertThat(importInto("two", 0, by("ann"), by("api"), by("bob"))).isEqualTo(new Outcome.Imported(true, 3));
        assertThat(importInto("two", 3, by("cyd"))).isEqualTo(new Outcome.Refused(Rejection.PAIR_FULL));
        scenario.one(BackEndCommands.putGroup("api", "shop", "two", "cyd", "ann"));

        assertThat(list("cyd")).isEmpty();
        assertThat(list("ann"))
                .singleElement()
                .satisfies(room -> assertThat(room.details().pairedWith()).isEqualTo("bob"));
    }

    @Test
    void aRoomIsDatedAndListedByItsLastImportedMessageUntilANewOneArrives() {
        scenario.apply(
                BackEndCommands.putGroup("api", "shop", "live", "ann"),
                BackEndCommands.putSharedGroup("api", "shop", "older"));
        importInto("room", 0, by("bob").setSentAtMs(400), by("bob").setSentAtMs(500));
        importInto("older", 0, by("bob").setSentAtMs(300));
        scenario.timeMs += 1_000;
        scenario.apply(
                BackEndCommands.putGroup("api", "shop", "room", "ann"),
                BackEndCommands.putGroup("api", "shop", "older", "ann"));

        assertThat(list("ann")).extracting(ChatView.Conversation::id).containsExactly("live", "room", "older");
        assertThat(list("ann")).extracting(ChatView.Conversation::activeAtMs).endsWith(500L, 300L);

        scenario.execute("ann", RoomCommands.post("older"));

        assertThat(list("ann")).extracting(ChatView.Conversation::id).containsExactly("older", "live", "room");
        assertThat(list("ann").get(0).activeAtMs()).isGreaterThan(1_000_000);
    }
}
