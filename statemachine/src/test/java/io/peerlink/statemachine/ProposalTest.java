package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Proposal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ScenarioExtension.class)
final class ProposalTest {
    private static final Outcome SKIPPED = new Outcome.Skipped();

    private static Command proposal(String router, long previous, long id, Command... commands) {
        return Command.newBuilder()
                .setProposal(Proposal.newBuilder()
                        .setRouter(router)
                        .setPrevious(previous)
                        .setId(id)
                        .setLeader("n1")
                        .addAllCommands(List.of(commands)))
                .build();
    }

    private static List<Outcome> outcomes(Outcome proposed) {
        return ((Outcome.Proposed) proposed).outcomes();
    }

    @Test
    void skipsDuplicatesAndOvertakersOfEachRouter(Scenario scenario) {
        scenario.peers("alice", "bob");
        Command first = proposal("n2", 0, 7, scenario.next("alice", Commands.send("bob", "one", 1_000)));
        Command second = proposal("n2", 7, 8, scenario.next("alice", Commands.send("bob", "two", 1_000)));

        assertThat(scenario.apply(second, first, first, proposal("n3", 0, 7), second)
                        .outcomes())
                .extracting(SKIPPED::equals)
                .containsExactly(true, false, true, false, false);
        assertThat(scenario.bodies("bob")).containsExactly("one", "two");
    }

    @Test
    void lastIdSurvivesACheckpointWithoutARowOfItsOwn(Scenario scenario) {
        scenario.peers("alice");
        var before = scenario.rows();
        scenario.apply(proposal("n2", 0, 7));
        scenario.restart();

        assertThat(scenario.one(proposal("n2", 0, 7))).isEqualTo(SKIPPED);
        assertThat(scenario.view().lastProposal("n2")).isEqualTo(7);
        assertThat(scenario.rows()).isEqualTo(before);
    }

    @Test
    void forgetsOnlyTheRoutersThatWereSilentLongest(Scenario scenario) {
        for (int i = 0; i < 40; i++) {
            scenario.apply(proposal("n1", i, i + 1), proposal("former" + i, 0, 1));
        }

        assertThat(List.of("n1", "former0", "former39"))
                .extracting(scenario.view()::lastProposal)
                .containsExactly(40L, 0L, 1L);
    }

    @Test
    void attachNamesTheLeaderThatLoggedIt(Scenario scenario) {
        scenario.peers("alice");

        assertThat(outcomes(scenario.one(proposal("n2", 0, 1, Commands.open("alice", Commands.key("alice"), 1)))))
                .containsExactly(new Outcome.SessionOpened(1, 0, 0, 0, 0, "n1", 1));
    }

    @Test
    void refusesTheLeadersOwnCommands(Scenario scenario) {
        assertThat(outcomes(scenario.one(proposal("n2", 0, 1, Commands.tick(1, 1, 1), proposal("n3", 0, 1)))))
                .containsOnly(new Outcome.Refused(Rejection.BAD_REQUEST));
    }
}
