package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests shared history, announcement groups and the list of public groups. */
@ExtendWith(ScenarioExtension.class)
final class RoomSettingsTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    RoomSettingsTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", Commands.createGroup("room"));
    }

    private RequestResult update(String peer, ChangeGroup.Update.Builder update) {
        return scenario.executeOne(
                peer, Commands.changeGroup(Commands.change("room", "").setUpdate(update)));
    }

    private void share(boolean shared) {
        assertThat(update("alice", ChangeGroup.Update.newBuilder().setSharedHistory(shared)))
                .isInstanceOf(RequestResult.Done.class);
    }

    private void say(String peer, String text) {
        scenario.execute(peer, Commands.send("room", text, TTL_MS));
    }

    private ChatView.Conversation listed(String peer) {
        return scenario.view()
                .chat()
                .conversations(peer, ChatView.ListPosition.START, 10)
                .orElseThrow()
                .conversations()
                .get(0);
    }

    private List<String> recipients(String viewer, long sequence) {
        return scenario.view().status(viewer, "room", sequence, false, "", 10).orElseThrow().recipients().stream()
                .map(StateView.RecipientView::peer)
                .toList();
    }

    @Test
    void aNewMemberReadsWhatWasSentWhileTheHistoryWasShared() {
        say("alice", "secret");
        share(true);
        say("alice", "welcome");
        share(true);
        scenario.execute("bob", Commands.joinGroup("room"));

        assertThat(scenario.history("bob", "room")).containsExactly("welcome");
        assertThat(scenario.bodies("bob")).isEmpty();
        assertThat(listed("bob").lastMessage()).isPresent();
        assertThat(listed("bob").unread()).isZero();
        assertThat(scenario.view().status("bob", "room", 2, false, "", 10)).isEmpty();
        assertThat(scenario.executeOne("bob", Commands.markRead("room", 2))).isInstanceOf(RequestResult.Done.class);
        assertThat(scenario.view().history("carol", "room", 0, 10)).isEmpty();

        scenario.one(OutboxCommands.retract("alice", "room", 2));
        assertThat(scenario.notices("bob")).containsExactly(new StateView.Notice.Retracted("alice", 2, 2));
    }

    @Test
    void sharedHistoryEndsWithTheMembershipOrTheSetting() {
        share(true);
        say("alice", "one");
        scenario.execute("bob", Commands.joinGroup("room"));
        say("alice", "two");
        scenario.execute("bob", Commands.leaveGroup("room"));
        say("alice", "three");
        assertThat(scenario.history("bob", "room")).containsExactly("two");

        scenario.execute("bob", Commands.joinGroup("room"));
        assertThat(scenario.history("bob", "room")).containsExactly("one", "two", "three");

        share(false);
        share(true);
        assertThat(scenario.history("bob", "room")).containsExactly("two");
    }

    @Test
    void onlyAdminsLearnWhoIsInAnAnnouncementGroup() {
        scenario.execute("bob", Commands.joinGroup("room"));
        assertThat(update("bob", ChangeGroup.Update.newBuilder().setAnnouncements(true)))
                .isEqualTo(Scenario.refused(Rejection.ROLE_TOO_LOW));
        update("alice", ChangeGroup.Update.newBuilder().setAnnouncements(true));
        scenario.execute("carol", Commands.joinGroup("room"));

        assertThat(scenario.executeOne("carol", Commands.send("room", "hello", TTL_MS)))
                .isEqualTo(Scenario.refused(Rejection.READ_ONLY));
        say("alice", "news");
        say("bob", "comment");
        scenario.confirmAll("carol");

        assertThat(recipients("alice", 1)).containsExactly("bob", "carol");
        assertThat(recipients("carol", 1)).containsExactly("carol");
        assertThat(recipients("bob", 2)).isEmpty();
        assertThat(scenario.receipts("bob")).isEmpty();
        assertThat(scenario.receipts("alice")).hasSize(1);
    }

    @Test
    void theListHasOnlyPublicGroupsThatExist() {
        scenario.execute(
                "alice",
                Commands.createGroup("attic"),
                Commands.createPrivateGroup("board"),
                Commands.createGroup("gone"),
                Commands.delete("gone"));

        GroupView.GroupPage first = scenario.view().groups().publicGroups("bob", Set.of(), "", 1);
        GroupView.GroupPage second = scenario.view().groups().publicGroups("bob", Set.of(), first.nextAfter(), 1);

        assertThat(first.groups()).map(GroupView.Group::name).containsExactly("attic");
        assertThat(first.nextAfter()).isEqualTo("attic");
        assertThat(second.groups()).map(GroupView.Group::name).containsExactly("room");
        assertThat(second.nextAfter()).isEmpty();
    }
}
