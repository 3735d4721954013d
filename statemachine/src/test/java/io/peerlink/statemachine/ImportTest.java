package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the import of messages into a managed group. */
@ExtendWith(ScenarioExtension.class)
final class ImportTest {
    private final Scenario scenario;

    ImportTest(Scenario scenario) {
        this.scenario =
                scenario.users("shop", "ann", "bob").users("blog", "cyd").peers("api", "agent");
        scenario.timeMs = 1_000_000;
        scenario.apply(BackEndCommands.grant("api", "shop"), BackEndCommands.putSharedGroup("api", "shop", "room"));
    }

    private Outcome importInto(String group, long after, String... senders) {
        return scenario.one(BackEndCommands.importMessages(
                "api",
                "shop",
                group,
                after,
                Stream.of(senders)
                        .map(sender -> BackEndCommands.imported(sender, 7, "by " + sender))
                        .toArray(BackEndCommand.Imported[]::new)));
    }

    @Test
    void messagesKeepTheirSendersAndTimesAndReachNoInbox() {
        scenario.issuers = List.of(
                IssuerRules.newBuilder().setIssuer("shop").setSendsPerMinute(1).build());

        assertThat(importInto("room", 0, "ann", "api", "ann")).isEqualTo(new Outcome.Imported(true, 3));
        scenario.one(BackEndCommands.putGroup("api", "shop", "room", "ann", "bob"));
        scenario.restart();
        scenario.tickAfter(Scenario.TTL_MS);

        assertThat(scenario.view().history("bob", "room", 0, 10).orElseThrow().messages())
                .extracting(message -> message.sender() + " " + message.sentAtMs() + " " + message.imported())
                .containsExactly("ann 7 true", "api 7 true", "ann 7 true");
        for (String peer : List.of("ann", "bob", "api")) {
            assertThat(scenario.bodies(peer)).isEmpty();
            assertThat(scenario.receipts(peer)).isEmpty();
        }
        assertThat(scenario.view()
                        .chat()
                        .conversations("bob", ChatView.ListPosition.START, 10)
                        .orElseThrow()
                        .conversations())
                .singleElement()
                .satisfies(listed -> assertThat(listed.unread()).isZero());
    }

    @Test
    void aRepeatChangesNothingAndLearnsTheLastSequence() {
        importInto("room", 0, "ann", "bob");

        assertThat(importInto("room", 0, "ann", "bob")).isEqualTo(new Outcome.Imported(false, 2));
        assertThat(importInto("room", 3, "ann")).isEqualTo(new Outcome.Imported(false, 2));
        assertThat(scenario.history("api", "room")).containsExactly("by ann", "by bob");
    }

    @Test
    void onlyASharedGroupThatNeverHadAMemberAcceptsAnImport() {
        scenario.apply(
                BackEndCommands.putGroup("api", "shop", "closed"),
                scenario.next("agent", Commands.createGroup("plain")));
        assertThat(importInto("closed", 0, "ann")).isEqualTo(new Outcome.Refused(Rejection.IMPORT_WITHOUT_SHARING));
        assertThat(importInto("plain", 0, "ann")).isEqualTo(new Outcome.Refused(Rejection.NOT_MANAGED));

        importInto("room", 0, "ann");
        scenario.apply(
                BackEndCommands.putGroup("api", "shop", "room", "bob"),
                scenario.next("bob", Commands.leaveGroup("room")));
        assertThat(importInto("room", 1, "ann")).isEqualTo(new Outcome.Refused(Rejection.IMPORT_AFTER_MEMBER));
    }

    @Test
    void oneInvalidSenderRefusesTheWholeImport() {
        scenario.one(OutboxCommands.eraseSelf("bob"));

        for (String invalidSender : List.of("cyd", "agent", "nobody", "bob")) {
            assertThat(importInto("room", 0, "ann", invalidSender))
                    .isEqualTo(new Outcome.Refused(Rejection.IMPORT_SENDER_UNKNOWN));
        }
        assertThat(scenario.tablesWith("by ann")).isEmpty();
    }

    @Test
    void theSenderCanRetractButNotEdit() {
        importInto("room", 0, "ann", "ann");
        scenario.one(BackEndCommands.putGroup("api", "shop", "room", "ann"));

        assertThat(scenario.one(ChatCommands.edit("ann", "room", 1, "other")))
                .isEqualTo(new Outcome.Refused(Rejection.EDIT_OF_IMPORTED));
        scenario.one(OutboxCommands.retract("ann", "room", 1));
        assertThat(scenario.history("ann", "room")).containsExactly("(retracted)", "by ann");
    }

    @Test
    void theExportAndTheErasureOfASenderWhoNeverJoinedCoverAllItsMessages() {
        String[] senders = IntStream.range(0, 250)
                .mapToObj(number -> number % 2 == 0 ? "ann" : "bob")
                .toArray(String[]::new);
        importInto("room", 0, senders);
        importInto("room", 250, senders);

        TimelineView.ImportPage first = scenario.view().timelines().importsOf("ann", "room", 0, 200);
        TimelineView.ImportPage second = scenario.view().timelines().importsOf("ann", "room", first.nextAfter(), 200);
        assertThat(List.of(first.messages().size(), second.messages().size())).containsExactly(200, 50);
        assertThat(second.nextAfter()).isZero();
        assertThat(scenario.view()
                        .history("ann", "room", 0, 10)
                        .map(page -> page.messages())
                        .orElse(List.of()))
                .as("a sender is no member")
                .isEmpty();

        scenario.one(OutboxCommands.eraseSelf("ann"));
        scenario.drain();
        assertThat(scenario.tablesWith("by ann")).isEmpty();
        assertThat(scenario.history("api", "room")).hasSize(500).containsOnly("(retracted)", "by bob");
    }

    @Test
    void aMarkKeepsUnnamedFieldsAndTheLastFilesAndIgnoresARepeat() {
        for (long file = 1; file <= 17; file++) {
            scenario.one(BackEndCommands.mark("api", "shop", file, "room", "ann", file == 1 ? 5L : 0L, file));
        }
        scenario.one(BackEndCommands.mark("api", "shop", 2, "room", "ann", 99L, 99L));
        scenario.restart();

        GroupView.ImportMark mark = scenario.view().groups().importMark("shop", "room", "ann", 0);
        assertThat(mark.fields()).containsExactly(5L, 17L);
        assertThat(mark.files()).hasSize(16).startsWith(2L).endsWith(17L);
        assertThat(scenario.view().groups().importMark("blog", "room", "ann", 0).files())
                .isEmpty();
    }

    @Test
    void marksNeedTheIssuersOwnNameAndEndWithIt() {
        Stream.of("ann", "room", "cyd", "agent", "unused")
                .forEach(name -> scenario.one(BackEndCommands.mark("api", "shop", 1, name, "", 1L)));
        scenario.one(BackEndCommands.mark("api", "shop", 1, "ann", "bob", 1L));
        assertThat(scenario.one(BackEndCommands.mark("agent", "shop", 1, "bob", "", 1L)))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.IMPORT_MARKS, 2);

        scenario.one(OutboxCommands.eraseSelf("ann"));
        scenario.one(BackEndCommands.mark("api", "shop", 2, "ann", "", 1L));
        scenario.execute("api", Commands.delete("room"));
        scenario.one(FreeNameTest.free("room"));
        assertThat(scenario.rows()).containsEntry(ColumnFamily.IMPORT_MARKS, 0);
    }

    @Test
    void theRetentionCountsFromTheImport() {
        importInto("room", 0, "ann");

        scenario.tickAfter(Scenario.RETENTION_MS - 100);
        assertThat(scenario.history("api", "room")).containsExactly("by ann");
        scenario.tickAfter(200);
        assertThat(scenario.tablesWith("by ann")).isEmpty();
        assertThat(importInto("room", 1, "bob")).isEqualTo(new Outcome.Imported(true, 2));
    }
}
