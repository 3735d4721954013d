package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A former member reads no text that was written after it left. alice owns the group "team", and bob and carol are members. */
@ExtendWith(ScenarioExtension.class)
final class FormerMemberTextTest {
    private static final long TTL_MS = 1_000_000;
    private static final String TEAM = "team";

    private final Scenario scenario;

    FormerMemberTextTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", Commands.createGroup(TEAM));
        scenario.execute("bob", Commands.joinGroup(TEAM));
        scenario.execute("carol", Commands.joinGroup(TEAM));
        scenario.execute("alice", Commands.send(TEAM, "one", TTL_MS), Commands.send(TEAM, "two", TTL_MS));
    }

    private void banBob() {
        scenario.execute("alice", Commands.remove(TEAM, "bob", true));
    }

    private List<String> reactionsOfFirst(String viewer) {
        return scenario
                .view()
                .timelines()
                .history(viewer, TEAM, new TimelineView.Selection(OptionalLong.of(0), 0, 1, false))
                .orElseThrow()
                .messages()
                .get(0)
                .reactions()
                .stream()
                .map(TimelineView.Reaction::key)
                .toList();
    }

    @Test
    void onlyLaterEditsAreWithheldAndRetractionsStillArrive() {
        scenario.apply(ChatCommands.edit("alice", TEAM, 1, "earlier"));
        banBob();
        scenario.apply(ChatCommands.edit("alice", TEAM, 2, "later"));

        assertThat(scenario.history("bob", TEAM)).containsExactly("earlier", "");
        assertThat(scenario.history("carol", TEAM)).containsExactly("earlier", "later");
        scenario.apply(OutboxCommands.retract("alice", TEAM, 2));
        assertThat(scenario.history("bob", TEAM)).containsExactly("earlier", "(retracted)");
    }

    @Test
    void anEditInTheEntryOfTheBanIsWithheld() {
        scenario.apply(
                scenario.next("alice", Commands.remove(TEAM, "bob", true)),
                ChatCommands.edit("alice", TEAM, 1, "later"));

        assertThat(scenario.history("bob", TEAM)).containsExactly("", "two");
    }

    @Test
    void theInboxWithholdsLaterEditsFromASlowerSession() {
        scenario.apply(Commands.open("bob", Commands.key("bob"), 0));
        scenario.confirmAll("bob");
        banBob();
        scenario.apply(ChatCommands.edit("alice", TEAM, 1, "later"));

        for (int restarts = 0; restarts < 2; restarts++) {
            assertThat(scenario.view()
                            .continueInbox("bob", 0, StateView.InboxFilter.ALL, 10, 1_000)
                            .entries())
                    .map(entry -> ((StateView.InboxEntry.MessagesEntry) entry)
                            .messages()
                            .bodies()
                            .get(0)
                            .toStringUtf8())
                    .containsExactly("", "two");
            scenario.restart();
        }
    }

    @Test
    void laterReactionKeysAreHidden() {
        scenario.apply(ChatCommands.react("carol", TEAM, 1, "earlier"));
        banBob();
        scenario.apply(ChatCommands.react("carol", TEAM, 1, "later"));

        assertThat(reactionsOfFirst("bob")).containsExactly("earlier");
        assertThat(reactionsOfFirst("carol")).containsExactly("earlier", "later");
    }

    @Test
    void laterFailureReasonsAreHidden() {
        banBob();
        scenario.execute("carol", OutboxCommands.reject(1, "later"));

        assertThat(scenario.view().status("bob", TEAM, 1, false, "", 10).toString())
                .contains("FAILED")
                .doesNotContain("later");
        assertThat(scenario.view().status("alice", TEAM, 1, false, "", 10).toString())
                .contains("later");
    }
}
