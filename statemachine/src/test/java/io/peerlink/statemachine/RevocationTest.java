package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.AssignPeer;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that every revocation reports an effect, and that the revoked credential confirms nothing afterwards. */
@ExtendWith(ScenarioExtension.class)
final class RevocationTest {
    private static final Caller KEY = TokenCommands.byKey("alice");
    private static final Caller TOKEN = TokenCommands.byToken("alice", "phone");
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    RevocationTest(Scenario scenario) {
        this.scenario = scenario;
    }

    @BeforeEach
    void sendToAlice() {
        scenario.peers("alice", "bob").execute("bob", Commands.send("alice", "private", TTL_MS));
        scenario.one(TokenCommands.createToken(KEY, "phone", 7, 0));
        scenario.one(Commands.open("alice", Commands.key("alice"), 0));
    }

    private static Command confirm(Caller caller) {
        Command.Builder command = Commands.advance("alice", 1).toBuilder();
        command.getAdvanceCursorBuilder().setCaller(caller);
        return command.build();
    }

    static Stream<Arguments> revocations() {
        Effect token = new Effect.AccessEnded("alice", TOKEN.getToken().substring(0, 8), 0, Rejection.BAD_TOKEN);
        Effect key = Effect.AccessEnded.ofPeer("alice", 0, Rejection.WRONG_KEY);
        Command assign = Command.newBuilder()
                .setAssignPeer(AssignPeer.newBuilder().setPeer("alice").setIssuer("app"))
                .build();
        return Stream.of(
                Arguments.of(TokenCommands.revoke(KEY, "phone"), TOKEN, token),
                Arguments.of(TokenCommands.revokeByOperator("alice", "phone"), TOKEN, token),
                Arguments.of(
                        Commands.rotate("alice", Commands.key("alice"), Commands.key("new")),
                        KEY.toBuilder().setIncarnation(2).build(),
                        Effect.AccessEnded.ofPeer("alice", KEY.getIncarnation(), Rejection.WRONG_KEY)),
                Arguments.of(Commands.lock("alice", "code", TTL_MS), KEY, key),
                Arguments.of(assign, KEY, key),
                Arguments.of(
                        OutboxCommands.eraseSelf("alice"),
                        TOKEN,
                        Effect.AccessEnded.ofPeer("alice", KEY.getIncarnation(), Rejection.ERASED)),
                Arguments.of(
                        OutboxCommands.eraseByOperator("alice", false),
                        KEY,
                        Effect.AccessEnded.ofPeer("alice", 0, Rejection.ERASED)));
    }

    @ParameterizedTest
    @MethodSource("revocations")
    void confirmationBehindARevocationIsRefused(Command revocation, Caller caller, Effect.AccessEnded effect) {
        ApplyResult result = scenario.apply(revocation, confirm(caller));

        assertThat(result.outcomes().get(1)).isEqualTo(new Outcome.Refused(effect.reason()));
        assertThat(result.effects()).contains(effect);
        assertThat(scenario.receipts("bob")).isEmpty();
    }

    @Test
    void validCredentialsConfirmEvenAfterTheirIncarnationIsDeleted() {
        scenario.one(Commands.close("alice", KEY.getIncarnation()));

        assertThat(scenario.apply(confirm(KEY), confirm(TOKEN)).outcomes()).containsOnly(new Outcome.CursorAdvanced(1));
    }
}
