package io.peerlink.statemachine;

import static io.peerlink.statemachine.TokenCommands.byKey;
import static io.peerlink.statemachine.TokenCommands.byToken;
import static io.peerlink.statemachine.TokenCommands.createToken;
import static io.peerlink.statemachine.TokenCommands.open;
import static io.peerlink.statemachine.TokenCommands.register;
import static io.peerlink.statemachine.TokenCommands.revoke;
import static io.peerlink.statemachine.TokenCommands.submit;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.store.ColumnFamily;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The life cycle of API tokens. */
@ExtendWith(ScenarioExtension.class)
final class TokenTest {
    private final Scenario scenario;

    TokenTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
    }

    @Test
    void revokedTokenStopsSessionAndSessionlessRequests() {
        scenario.one(createToken(byKey("alice"), "t", 7, 0));
        assertThat(scenario.one(open("alice", "t"))).isInstanceOf(Outcome.SessionOpened.class);
        Command.Builder inSession = Commands.requests("alice", 2, 1, 0, List.of(send("late"))).toBuilder();
        inSession.getSessionRequestsBuilder().setToken(Commands.hash("t"));

        var outcomes = scenario.apply(
                        submit(byToken("alice", "t"), send("early")),
                        revoke(byKey("alice"), "t"),
                        inSession.build(),
                        submit(byToken("alice", "t"), send("late")),
                        open("alice", "t"),
                        createToken(byToken("alice", "t"), "child", 7, 0))
                .outcomes();

        assertThat(outcomes.subList(2, 6)).containsOnly(new Outcome.Refused(Rejection.BAD_TOKEN));
        assertThat(scenario.bodies("bob")).containsExactly("early");
    }

    @Test
    void aTokenActsOnlyForItsPeer() {
        scenario.one(createToken(byKey("alice"), "t", 7, 0));

        assertThat(scenario.one(open("bob", "t"))).isEqualTo(new Outcome.Refused(Rejection.BAD_TOKEN));
        assertThat(scenario.one(revoke(byKey("bob"), "t"))).isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_TOKEN));
    }

    @Test
    void aTokenCannotCreateOneWithMoreScopesOrALongerLife() {
        TokenView parent = created(createToken(byKey("alice"), "parent", 5, 1_000));

        assertThat(scenario.one(createToken(byToken("alice", "parent"), "wider", 3, 0)))
                .isEqualTo(new Outcome.Refused(Rejection.NOT_PERMITTED));
        assertThat(created(createToken(byToken("alice", "parent"), "endless", 1, 0))
                        .expiresAtMs())
                .isEqualTo(parent.expiresAtMs());
        assertThat(created(createToken(byToken("alice", "parent"), "longer", 1, 5_000))
                        .expiresAtMs())
                .isEqualTo(parent.expiresAtMs());
    }

    @Test
    void expiredTokensAreRejectedAndDoNotCountTowardsTheLimit() {
        List.of("a", "b", "c").forEach(token -> created(createToken(byKey("alice"), token, 7, 1_000)));
        assertThat(scenario.one(createToken(byKey("alice"), "d", 7, 0)))
                .isEqualTo(new Outcome.Refused(Rejection.TOO_MANY_TOKENS));

        scenario.timeMs += 1_000;

        assertThat(scenario.one(open("alice", "c"))).isEqualTo(new Outcome.Refused(Rejection.BAD_TOKEN));
        TokenView fourth = created(createToken(byKey("alice"), "d", 7, 0));
        assertThat(scenario.view().tokens("alice")).containsExactly(fourth);
    }

    @Test
    void rotatingTheKeyOrLockingTheNameRevokesAllTokens() {
        scenario.apply(createToken(byKey("alice"), "a", 7, 0), createToken(byKey("bob"), "b", 7, 0));

        scenario.apply(
                Commands.rotate("alice", Commands.key("alice"), Commands.key("new")),
                Commands.lock("bob", "code", 1_000));

        assertThat(scenario.rows()).containsEntry(ColumnFamily.TOKENS, 0);
        assertThat(scenario.one(createToken(byKey("bob"), "b", 7, 0)))
                .isEqualTo(new Outcome.Refused(Rejection.WRONG_KEY));
    }

    @Test
    void aNameWithoutAKeyCannotBeTakenOver() {
        created(register("carol", "t", Admission.ADMISSION_OPEN, ByteString.EMPTY));
        scenario.one(Commands.createInvite("code", "", 1_000));

        var outcomes = scenario.apply(
                        register("carol", "thief", Admission.ADMISSION_OPEN, ByteString.EMPTY),
                        register("carol", "thief", Admission.ADMISSION_OPEN, Commands.hash("code")),
                        register("alice", "thief", Admission.ADMISSION_OPEN, ByteString.EMPTY),
                        Commands.register("carol", Commands.key("thief")),
                        Commands.open("carol", ByteString.EMPTY, 0))
                .outcomes();

        assertThat(outcomes).allMatch(Outcome.Refused.class::isInstance);
        assertThat(scenario.rows()).containsEntry(ColumnFamily.TOKENS, 1);
    }

    @Test
    void registrationObeysThePolicyAndRecoversALockedName() {
        assertThat(scenario.one(register("carol", "t", Admission.ADMISSION_INVITED, ByteString.EMPTY)))
                .isEqualTo(new Outcome.Refused(Rejection.INVITE_NEEDED));
        created(register("carol", "lost", Admission.ADMISSION_OPEN, ByteString.EMPTY));
        scenario.one(Commands.lock("carol", "code", 1_000));

        TokenView recovered = created(register("carol", "new", Admission.ADMISSION_NOBODY, Commands.hash("code")));

        assertThat(scenario.view().tokens("carol")).containsExactly(recovered);
    }

    @Test
    void aTokenIsReadableBeforeItsOutcomeIsReported() {
        List<TokenView> seen = new ArrayList<>();
        scenario.machine.apply(
                new LogPosition(1, 100),
                Batch.newBuilder()
                        .setFormat(Formats.NEWEST)
                        .addCommands(createToken(byKey("alice"), "t", 7, 0))
                        .build(),
                outcomes -> seen.addAll(scenario.view().tokens("alice")));

        assertThat(seen).hasSize(1);
    }

    @Test
    void theTableIsCreatedWithItsFirstRowAndSurvivesACheckpoint(@TempDir Path directory) throws RocksDBException {
        Checkpoint before = scenario.machine.checkpoint(
                directory.resolve("before"), scenario.view().applied());
        try (Options options = new Options()) {
            assertThat(RocksDB.listColumnFamilies(options, before.directory().toString()))
                    .as("the release's 22 tables and RocksDB's default")
                    .hasSize(23);
        }

        TokenView token = created(createToken(byKey("alice"), "t", 7, 0));

        Checkpoint after = scenario.machine.checkpoint(
                directory.resolve("after"), scenario.view().applied());
        try (StateMachine reopened = StateMachine.open(directory.resolve("reopened"), after)) {
            assertThat(reopened.view().tokens("alice")).containsExactly(token);
        }
    }

    private TokenView created(Command command) {
        return ((Outcome.TokenCreated) scenario.one(command)).token();
    }

    private static Request send(String body) {
        return Commands.send("bob", body, 60_000);
    }

    @Test
    void aRegistrationCanBeRepeatedWithItsKeyForAnHour() {
        Outcome nameTaken = new Outcome.Refused(Rejection.NAME_TAKEN);
        var first = (Outcome.TokenCreated) scenario.one(repeatable("first", "key"));

        assertThat(scenario.one(repeatable("second", "key")))
                .isEqualTo(new Outcome.TokenCreated(first.token(), Commands.hash("salt of first")));
        assertThat(scenario.view().tokens("retry")).containsExactly(first.token());
        assertThat(scenario.one(repeatable("third", "another key"))).isEqualTo(nameTaken);
        scenario.timeMs += 3_600_000;
        assertThat(scenario.one(repeatable("late", "key"))).isEqualTo(nameTaken);
    }

    @Test
    void registrationCannotBeRepeatedAfterALock() {
        scenario.apply(repeatable("first", "key"), Commands.lock("retry", "code", 1_000));

        assertThat(scenario.one(repeatable("second", "key"))).isEqualTo(new Outcome.Refused(Rejection.NAME_TAKEN));
    }

    private static Command repeatable(String token, String key) {
        Command.Builder command =
                TokenCommands.register("retry", token, Admission.ADMISSION_OPEN, ByteString.EMPTY).toBuilder();
        command.getRegisterPeerBuilder()
                .setIdempotencyKey(Commands.hash(key))
                .setSalt(Commands.hash("salt of " + token));
        return command.build();
    }
}
