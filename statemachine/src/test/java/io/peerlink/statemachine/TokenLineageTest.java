package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** alice's token "leaked" created "child", which created "grandchild". */
@ExtendWith(ScenarioExtension.class)
final class TokenLineageTest {
    private final Scenario scenario;

    TokenLineageTest(Scenario scenario) {
        this.scenario = scenario.peers("alice");
        scenario.apply(
                TokenCommands.createToken(TokenCommands.byKey("alice"), "leaked", 7, 0),
                TokenCommands.createToken(by("leaked"), "child", 7, 0),
                TokenCommands.createToken(by("child"), "grandchild", 7, 0));
    }

    private static Caller by(String token) {
        return TokenCommands.byToken("alice", token);
    }

    private List<Effect> revokeAsLeaked(Caller caller, String token) {
        Command.Builder revoke = TokenCommands.revoke(caller, token).toBuilder();
        revoke.getRevokeTokenBuilder().setCompromised(true);
        return scenario.apply(revoke.build()).effects();
    }

    private List<String> live() {
        return Stream.of("leaked", "child", "grandchild")
                .filter(token ->
                        scenario.view().token("alice", Commands.hash(token)).isPresent())
                .toList();
    }

    @Test
    void revokingTheTokenInBetweenHidesNothing() {
        scenario.apply(
                OutboxCommands.setWebhook(by("child")),
                TokenCommands.submit(
                        by("child"), OutboxCommands.delayed(Commands.send("alice", "later", 1_000), 1_000)),
                TokenCommands.revoke(by("grandchild"), "child"));

        assertThat(revokeAsLeaked(TokenCommands.byKey("alice"), "leaked"))
                .filteredOn(Effect.AccessEnded.class::isInstance)
                .hasSize(2);

        assertThat(live()).isEmpty();
        assertThat(scenario.view().webhooks().webhook("alice").orElseThrow().paused())
                .isTrue();
        assertThat(scenario.view()
                        .schedules()
                        .schedule("alice", 1)
                        .orElseThrow()
                        .state())
                .isEqualTo(ScheduleView.State.FAILED);
    }

    @Test
    void aLeakDoesNotReachTheAncestors() {
        scenario.apply(TokenCommands.revokeByOperator("alice", "child"));

        assertThat(live()).containsExactly("leaked");
    }

    @Test
    void theTokenThatReportsTheLeakSurvives() {
        revokeAsLeaked(by("child"), "leaked");

        assertThat(live()).containsExactly("child");
    }
}
