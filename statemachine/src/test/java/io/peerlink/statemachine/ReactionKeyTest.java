package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Equivalent reaction keys, and their moderation. alice owns the group "team", and bob is a member. */
@ExtendWith(ScenarioExtension.class)
final class ReactionKeyTest {
    private static final String TEAM = "team";
    private static final String THUMB = "👍";
    private static final String STYLED_THUMB = THUMB + "\ufe0f";

    private final Scenario scenario;

    ReactionKeyTest(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Creates the group with this many further members, and its one message. Returns those members. */
    private List<String> createGroup(int others) {
        List<String> crowd =
                IntStream.range(0, others).mapToObj(number -> "peer" + number).toList();
        scenario.peers("alice", "bob").peers(crowd.toArray(String[]::new));
        scenario.execute("alice", Commands.createGroup(TEAM));
        scenario.apply(Stream.concat(Stream.of("bob"), crowd.stream())
                .map(peer -> scenario.next(peer, Commands.joinGroup(TEAM)))
                .toArray(Command[]::new));
        scenario.execute("alice", Commands.send(TEAM, "hello", 1_000_000));
        return crowd;
    }

    private void react(List<String> peers, String... keys) {
        scenario.apply(peers.stream()
                .flatMap(peer -> Stream.of(keys).map(key -> ChatCommands.react(peer, TEAM, 1, key)))
                .toArray(Command[]::new));
    }

    private List<String> reactions(String viewer) {
        return scenario
                .view()
                .timelines()
                .history(viewer, TEAM, new TimelineView.Selection(OptionalLong.empty(), 0, 1, false))
                .orElseThrow()
                .messages()
                .get(0)
                .reactions()
                .stream()
                .map(reaction -> reaction.key() + " " + reaction.count() + (reaction.mine() ? " mine" : ""))
                .toList();
    }

    @Test
    void aKeyKeepsItsFirstSpellingAndAnySpellingRemovesIt() {
        createGroup(0);
        react(List.of("alice"), STYLED_THUMB);
        react(List.of("alice", "bob"), THUMB);
        assertThat(reactions("bob")).containsExactly(STYLED_THUMB + " 2 mine");

        scenario.apply(ChatCommands.unreact("bob", TEAM, 1, THUMB));

        assertThat(reactions("bob")).containsExactly(STYLED_THUMB + " 1");
    }

    @Test
    void theRaiseMergesStoredSpellingsAndCountsEachPeerOnce() {
        scenario.format = Formats.VERSION_0_4;
        List<String> crowd = createGroup(130);
        react(crowd, THUMB, STYLED_THUMB);
        react(List.of("alice"), "e\u0301");
        react(List.of("bob"), STYLED_THUMB, "é");
        assertThat(reactions("bob")).hasSize(4);

        scenario.format = Formats.VERSION_0_5;
        scenario.apply(ChatCommands.unreact("peer99", TEAM, 1, THUMB));
        scenario.restart();
        scenario.drain();

        assertThat(reactions("bob")).containsExactly(THUMB + " 130 mine", "e\u0301 2 mine");
    }

    @Test
    void anAdminClearsAKeyInBoundedSteps() {
        List<String> crowd = createGroup(510);
        react(crowd, THUMB);
        react(List.of("bob"), THUMB, "kept");
        assertThat(scenario.one(ChatCommands.clearReaction("bob", TEAM, 1, THUMB, "")))
                .isEqualTo(new Outcome.Refused(Rejection.ROLE_TOO_LOW));

        String after = ((Outcome.ReactionCleared)
                        scenario.one(ChatCommands.clearReaction("alice", TEAM, 1, STYLED_THUMB, "")))
                .continueAfter();
        assertThat(reactions("bob")).containsExactly(THUMB + " 11", "kept 1 mine");
        assertThat(scenario.one(ChatCommands.clearReaction("alice", TEAM, 1, THUMB, after)))
                .isEqualTo(new Outcome.ReactionCleared(""));

        assertThat(reactions("bob")).containsExactly("kept 1 mine");
        assertThat(scenario.rows()).containsEntry(ColumnFamily.REACTIONS, 1).containsEntry(ColumnFamily.REACTORS, 1);
    }
}
