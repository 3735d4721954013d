package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void aLeakCanBeReportedAfterARoutineRevocation() {
        scenario.apply(
                OutboxCommands.setWebhook(by("leaked")), TokenCommands.revoke(TokenCommands.byKey("alice"), "leaked"));

        revokeAsLeaked(TokenCommands.byKey("alice"), "leaked");

        assertThat(live()).isEmpty();
        assertThat(scenario.view().webhooks().webhook("alice").orElseThrow().paused())
                .isTrue();
    }

    @Test
    void anOperatorFindsTheDescendantThatReplacedItselfManyTimes() {
        scenario.apply(
                TokenCommands.revoke(by("grandchild"), "leaked"), TokenCommands.revoke(by("grandchild"), "child"));
        String current = "grandchild";
        for (int i = 0; i < 100; i++) {
            scenario.apply(
                    TokenCommands.createToken(by(current), "t" + i, 7, 0), TokenCommands.revoke(by("t" + i), current));
            current = "t" + i;
        }
        assertThat(scenario.<Integer>stored(rows -> Objects.requireNonNull(
                                rows.ceiling(Tables.TOKENS, KeyCodec.prefix("alice"), KeyCodec.endOfNames()))
                        .value()
                        .getAncestorsCount()))
                .isLessThan(40);

        assertThat(scenario.one(TokenCommands.revokeByOperator("alice", "leaked")))
                .isInstanceOf(Outcome.AccessChanged.class);

        assertThat(scenario.view().tokens("alice")).isEmpty();
    }

    @Test
    void theScheduleOfAnExpiredTokenCanStillBeEnded() {
        scenario.apply(
                TokenCommands.revoke(by("child"), "grandchild"),
                TokenCommands.createToken(by("child"), "brief", 7, 10),
                TokenCommands.submit(
                        by("brief"), OutboxCommands.delayed(Commands.send("alice", "later", 1_000), 1_000)));
        scenario.timeMs += 10;
        // This deletes the expired token's row.
        scenario.apply(TokenCommands.createToken(by("child"), "next", 7, 0));

        assertThat(scenario.one(TokenCommands.revokeByOperator("alice", "brief")))
                .isInstanceOf(Outcome.AccessChanged.class);

        assertThat(scenario.view()
                        .schedules()
                        .schedule("alice", 1)
                        .orElseThrow()
                        .state())
                .isEqualTo(ScheduleView.State.FAILED);
    }

    @Test
    void aTokenWithoutTracesIsKnownOnlyIfItWasRevokedRecently() {
        scenario.apply(
                OutboxCommands.setWebhook(TokenCommands.byKey("alice")),
                scenario.next("alice", OutboxCommands.delayed(Commands.send("alice", "later", 1_000), 1_000)),
                TokenCommands.revoke(by("child"), "grandchild"));
        Command.Builder zero = TokenCommands.revokeByOperator("alice", "any").toBuilder();
        zero.getRevokeTokenBuilder().setId(ByteString.copyFrom(new byte[8]));

        assertThat(scenario.one(TokenCommands.revokeByOperator("alice", "grandchild")))
                .isInstanceOf(Outcome.AccessChanged.class);
        assertThat(scenario.apply(
                                TokenCommands.revokeByOperator("alice", "mistyped"),
                                TokenCommands.revokeByOperator("nobody", "leaked"),
                                zero.build())
                        .outcomes())
                .containsOnly(new Outcome.Refused(Rejection.UNKNOWN_TOKEN));
        assertThat(scenario.view().webhooks().webhook("alice").orElseThrow().paused())
                .isFalse();
        assertThat(scenario.view()
                        .schedules()
                        .schedule("alice", 1)
                        .orElseThrow()
                        .state())
                .isEqualTo(ScheduleView.State.SCHEDULED);
    }

    @Test
    void aLineageFromLogFormat16IsFollowedThroughTheRemainingTokens(@TempDir Path directory) {
        try (Scenario old = new Scenario(directory)) {
            old.format = Formats.VERSION_0_5;
            old.peers("alice")
                    .apply(
                            TokenCommands.createToken(TokenCommands.byKey("alice"), "leaked", 7, 0),
                            TokenCommands.createToken(by("leaked"), "child", 7, 0),
                            TokenCommands.revoke(by("child"), "leaked"),
                            TokenCommands.createToken(by("child"), "grandchild", 7, 0),
                            OutboxCommands.setWebhook(by("grandchild")));
            old.format = Formats.NEWEST;

            old.one(TokenCommands.revokeByOperator("alice", "leaked"));

            assertThat(old.view().tokens("alice")).isEmpty();
            assertThat(old.view().webhooks().webhook("alice").orElseThrow().paused())
                    .isTrue();
        }
    }
}
