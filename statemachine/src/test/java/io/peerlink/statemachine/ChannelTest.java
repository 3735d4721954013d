package io.peerlink.statemachine;

import static io.peerlink.statemachine.RoomCommands.post;
import static io.peerlink.statemachine.RoomCommands.reply;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.StoreOperations;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ScenarioExtension.class)
final class ChannelTest {
    private static final String HALL = "hall";

    private final Scenario scenario;

    ChannelTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", RoomCommands.createChannel(HALL));
        scenario.execute("bob", Commands.joinGroup(HALL));
    }

    private long unread(String peer) {
        return RoomCommands.listed(scenario, peer, HALL).orElseThrow().unread();
    }

    private String[] addMembers(int count) {
        String[] peers =
                IntStream.range(0, count).mapToObj(number -> "m" + number).toArray(String[]::new);
        scenario.peers(peers);
        scenario.apply(Stream.of(peers)
                .map(peer -> scenario.next(peer, Commands.joinGroup(HALL)))
                .toArray(Command[]::new));
        return peers;
    }

    @Test
    void messageHasNoRecipientsAndNeverExpires() {
        ApplyResult result = scenario.apply(scenario.next("alice", Commands.send(HALL, "news", 1_000)));
        scenario.tickAfter(2_000);

        assertThat(Scenario.results(result.outcomes().get(0)))
                .singleElement()
                .extracting("recipients")
                .isEqualTo(0);
        assertThat(result.effects()).containsExactly(new Effect.ChannelAppended(HALL, 1));
        assertThat(scenario.inbox("bob")).isEmpty();
        assertThat(scenario.inbox("alice")).isEmpty();
        assertThat(unread("bob")).isOne();
        assertThat(scenario.view()
                        .status("bob", HALL, 1, false, "", 10)
                        .orElseThrow()
                        .recipients())
                .isEmpty();
        assertThat(RoomCommands.message(scenario, "alice", HALL, 1).states()).isEmpty();
    }

    @Test
    void waitingAndCancellingAreRefused() {
        Request.Builder awaited = post(HALL).toBuilder();
        awaited.getSendMessageBuilder().setNeedsRecipients(true);

        assertThat(scenario.execute("alice", awaited.build(), post(HALL)).get(0))
                .isEqualTo(refused(Rejection.NO_RECIPIENTS));
        assertThat(scenario.one(OutboxCommands.cancel("alice", HALL, 1)))
                .isEqualTo(new Outcome.Refused(Rejection.NO_RECIPIENTS));
        assertThat(scenario.history("bob", HALL)).containsExactly("text");
    }

    @Test
    void newMemberReadsEverythingAndHasNothingUnread() {
        scenario.execute("alice", post(HALL));
        scenario.execute("carol", Commands.joinGroup(HALL));

        assertThat(scenario.history("carol", HALL)).containsExactly("text");
        assertThat(unread("carol")).isZero();
        assertThat(scenario.executeOne(
                        "alice",
                        Commands.changeGroup(Commands.change(HALL, "")
                                .setUpdate(ChangeGroup.Update.newBuilder().setSharedHistory(false)))))
                .isEqualTo(refused(Rejection.CHANNEL_SHARES_HISTORY));
    }

    @Test
    void readMarkNeedsNoDeliveryAndKeepsOneRow() {
        scenario.execute("alice", post(HALL), post(HALL), post(HALL));

        scenario.execute("bob", Commands.markRead(HALL, 1));
        assertThat(unread("bob")).isEqualTo(2);
        assertThat(scenario.executeOne("bob", Commands.markRead(HALL, 4))).isEqualTo(refused(Rejection.NOT_DELIVERED));
        scenario.execute("bob", Commands.markRead(HALL, 0));

        assertThat(unread("bob")).isZero();
        assertThat(scenario.inbox("alice")).isEmpty();
        assertThat(scenario.rows()).containsEntry(ColumnFamily.READ_MARKS, 1);
    }

    @Test
    void formerMemberCannotProbeLaterMessagesWithAReadMark() {
        scenario.execute("alice", post(HALL));
        scenario.execute("bob", Commands.leaveGroup(HALL));
        scenario.execute("alice", post(HALL));

        assertThat(scenario.executeOne("bob", Commands.markRead(HALL, 2))).isEqualTo(refused(Rejection.NOT_DELIVERED));
        assertThat(scenario.executeOne("bob", Commands.markRead(HALL, 0)))
                .extracting("readUpTo")
                .isEqualTo(1L);
    }

    @Test
    void retentionCountsFromTheSendAndPrunesFormerMembers() {
        scenario.execute("alice", post(HALL));
        scenario.execute("bob", Commands.leaveGroup(HALL));
        scenario.tickAfter(Scenario.RETENTION_MS - 100);
        assertThat(scenario.history("alice", HALL)).hasSize(1);

        scenario.tickAfter(200);

        assertThat(scenario.rows()).containsEntry(ColumnFamily.MESSAGES, 0).containsEntry(ColumnFamily.TENURES, 0);
    }

    @Test
    void retractionAndErasureWriteNoInboxEntry() {
        scenario.execute("bob", post(HALL), post(HALL));
        scenario.apply(OutboxCommands.retract("alice", HALL, 1), OutboxCommands.eraseSelf("bob"));
        scenario.drain();

        assertThat(scenario.history("alice", HALL)).containsExactly("(retracted)", "(retracted)");
        assertThat(scenario.rows()).containsEntry(ColumnFamily.INBOX, 0).containsEntry(ColumnFamily.ENDINGS, 0);
    }

    @Test
    void channelHasItsOwnMemberLimit() {
        Request.Builder join = Commands.joinGroup(HALL).toBuilder();
        join.getJoinGroupBuilder().setMembersMax(1).setChannelMembersMax(2);
        assertThat(scenario.executeOne("carol", join.build())).isEqualTo(refused(Rejection.CHANNEL_FULL));

        join.getJoinGroupBuilder().setChannelMembersMax(3);
        assertThat(scenario.executeOne("carol", join.build())).isInstanceOf(RequestResult.Done.class);
    }

    @Test
    void managedChannelCountsAsAGroupAndMovesNoList() {
        scenario.users("shop", "dave").apply(BackEndCommands.grant("carol", "shop"));
        scenario.apply(RoomCommands.putChannel("carol", "shop", "news", "dave"));
        scenario.execute("carol", post("news"));
        Request.Builder join = Commands.joinGroup(HALL).toBuilder();
        join.getJoinGroupBuilder().setMembershipsMax(1);

        assertThat(scenario.executeOne("dave", join.build())).isEqualTo(refused(Rejection.TOO_MANY_GROUPS));
        assertThat(RoomCommands.listed(scenario, "dave", "news").orElseThrow().unread())
                .isOne();
        assertThat(scenario.view().feed().entry("shop", "news").lastSequence()).isOne();
        assertThat(scenario.rows()).containsEntry(ColumnFamily.CONVERSATION_LISTS, 0);
    }

    @Test
    void deletionEndsAllRightsAtOnceAndTheMembershipsInSteps() {
        addMembers(150);
        scenario.execute("alice", post(HALL), Commands.delete(HALL));

        assertThat(scenario.rows()).containsEntry(ColumnFamily.MEMBERS, 52);
        assertThat(scenario.view().channels().hasMember(HALL, "m99")).isFalse();
        assertThat(scenario.view().groupsOf("m99", "", 10)).isEmpty();
        assertThat(RoomCommands.listed(scenario, "m99", HALL)).isEmpty();
        assertThat(scenario.executeOne("m99", post(HALL))).isEqualTo(refused(Rejection.UNKNOWN_NAME));
        assertThat(scenario.one(ChatCommands.react("m99", HALL, 1, "x")))
                .isEqualTo(new Outcome.Refused(Rejection.NOT_A_MEMBER));

        scenario.restart();
        scenario.drain();

        assertThat(scenario.rows()).containsEntry(ColumnFamily.MEMBERS, 0).containsEntry(ColumnFamily.MEMBERSHIPS, 0);
        assertThat(scenario.history("m99", HALL)).containsExactly("text");
    }

    @Test
    void lateStepOfADeletionSparesANewChannelWithTheName() {
        addMembers(99);
        scenario.execute("alice", Commands.delete(HALL));
        assertThat(scenario.one(Commands.freeName(HALL))).isEqualTo(new Outcome.NameFreed(false));
        scenario.execute("m98", Commands.leaveGroup(HALL));
        assertThat(scenario.one(Commands.freeName(HALL))).isEqualTo(new Outcome.NameFreed(true));

        scenario.execute("m98", RoomCommands.createChannel(HALL));
        scenario.drain();

        assertThat(scenario.view().channels().hasMember(HALL, "m98")).isTrue();
    }

    @Test
    void sendWritesTheSameRowsForAnyNumberOfMembers() {
        scenario.execute("alice", post(HALL));
        StoreOperations few = costOfSend();
        addMembers(300);

        assertThat(costOfSend()).isEqualTo(few);
    }

    private StoreOperations costOfSend() {
        scenario.restart();
        StoreOperations before = scenario.machine.storeOperations();
        scenario.execute("alice", post(HALL));
        // A checkpoint writes the buffered rows.
        scenario.rows();
        return scenario.machine.storeOperations().minus(before);
    }

    @Test
    void olderFormatCreatesAnOrdinaryGroup(Scenario old) {
        old.format = Formats.VERSION_0_6;
        old.peers("alice", "bob").execute("alice", RoomCommands.createChannel(HALL));
        old.execute("bob", Commands.joinGroup(HALL));
        old.execute("alice", reply(HALL, 7, "bob"));

        assertThat(old.bodies("bob")).containsExactly("text");
        assertThat(old.rows()).containsEntry(ColumnFamily.LABELS, 0);
    }
}
