package io.peerlink.statemachine;

import static io.peerlink.statemachine.TokenCommands.createToken;
import static io.peerlink.statemachine.TokenCommands.submit;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.AssignPeer;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.JwtGrant;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.Request;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Names that a JWT issuer owns. The issuer "shop" owns carol, and keys own alice and bob. */
@ExtendWith(ScenarioExtension.class)
final class IssuerTest {
    private static final Outcome BAD_TOKEN = new Outcome.Refused(Rejection.BAD_TOKEN);
    private static final Outcome NAME_TAKEN = new Outcome.Refused(Rejection.NAME_TAKEN);
    private static final Outcome OTHER_SUBJECT = new Outcome.Refused(Rejection.OTHER_SUBJECT);
    private static final int SCOPES = 5;

    private final Scenario scenario;
    private final long expiresAtMs;

    IssuerTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob");
        scenario.one(register("carol", "shop", ByteString.EMPTY));
        expiresAtMs = scenario.timeMs + 60_000;
    }

    @Test
    void anIssuerActsOnlyAsItsOwnNames() {
        scenario.one(TokenCommands.register("dave", "t", Admission.ADMISSION_OPEN, ByteString.EMPTY));
        scenario.execute("alice", Commands.createGroup("team"));

        for (String name : List.of("alice", "carol", "dave", "team")) {
            assertThat(scenario.one(register(name, "forum", ByteString.EMPTY))).isEqualTo(NAME_TAKEN);
            assertThat(scenario.one(submit(caller(name, "forum"), send("no")))).isEqualTo(BAD_TOKEN);
            assertThat(scenario.one(submit(caller(name, ""), send("no")))).isEqualTo(BAD_TOKEN);
            assertThat(scenario.one(open(name, "forum"))).isInstanceOf(Outcome.Refused.class);
        }
        assertThat(scenario.one(register("carol", "shop", ByteString.EMPTY))).isEqualTo(new Outcome.Registered(false));
        scenario.one(submit(caller("carol", "shop"), send("yes")));
        assertThat(scenario.bodies("bob")).containsExactly("yes");
    }

    @Test
    void theListOfPeersNamesTheIssuer() {
        assertThat(scenario.view()
                        .peers(new StateView.PeerFilter("", name -> true, false), "", 10)
                        .peers())
                .extracting(peer -> peer.name() + ":" + peer.issuer())
                .contains("alice:", "carol:shop");
    }

    @Test
    void noKeyOrTokenTakesAnIssuersName() {
        scenario.one(Commands.createInvite("code", "", 1_000));

        var outcomes = scenario.apply(
                        Commands.register("carol", Commands.key("thief")),
                        Commands.register(
                                "carol", Commands.key("thief"), Admission.ADMISSION_OPEN, Commands.hash("code")),
                        TokenCommands.register("carol", "t", Admission.ADMISSION_OPEN, Commands.hash("code")),
                        Commands.open("carol", ByteString.EMPTY, 0))
                .outcomes();

        assertThat(outcomes).allMatch(Outcome.Refused.class::isInstance);
        assertThat(scenario.view().jwtOwner("carol").orElseThrow().issuer()).isEqualTo("shop");
    }

    @Test
    void aLockStopsCommandsThatFollowItInTheLog() {
        scenario.one(open("carol", "shop"));

        var outcomes = scenario.apply(
                        inSession(1, "early"),
                        Commands.lock("carol", "code", 1_000),
                        submit(caller("carol", "shop"), send("late")),
                        open("carol", "shop"),
                        createToken(caller("carol", "shop"), "t", 1, 0),
                        inSession(2, "late"),
                        register("carol", "shop", ByteString.EMPTY))
                .outcomes();

        assertThat(outcomes.subList(2, 7)).allMatch(Outcome.Refused.class::isInstance);
        assertThat(scenario.bodies("bob")).containsExactly("early");
    }

    @Test
    void aLockIsReadableBeforeItsOutcomeIsReported() {
        List<String> seen = new ArrayList<>();
        scenario.machine.apply(
                new LogPosition(1, 100),
                Batch.newBuilder()
                        .setFormat(Formats.NEWEST)
                        .addCommands(Commands.lock("carol", "code", 1_000))
                        .build(),
                outcomes ->
                        seen.add(scenario.view().jwtOwner("carol").orElseThrow().issuer()));

        assertThat(seen).containsExactly("");
    }

    @Test
    void unlockCodeReturnsANameOnlyToItsIssuer() {
        scenario.apply(Commands.lock("carol", "c", 1_000), Commands.lock("alice", "a", 1_000));

        assertThat(scenario.one(register("alice", "shop", Commands.hash("a")))).isEqualTo(NAME_TAKEN);
        assertThat(scenario.one(register("carol", "forum", Commands.hash("c")))).isEqualTo(NAME_TAKEN);
        assertThat(scenario.one(register("carol", "shop", Commands.hash("c"))))
                .isEqualTo(new Outcome.Registered(false));
        assertThat(scenario.one(open("carol", "shop"))).isInstanceOf(Outcome.SessionOpened.class);
    }

    @Test
    void aKeyThatRecoversTheNameTakesItFromTheIssuer() {
        scenario.one(Commands.lock("carol", "code", 1_000));

        scenario.one(
                Commands.register("carol", Commands.key("carol"), Admission.ADMISSION_OPEN, Commands.hash("code")));

        assertThat(scenario.one(open("carol", "shop"))).isEqualTo(BAD_TOKEN);
        assertThat(scenario.one(register("carol", "shop", ByteString.EMPTY))).isEqualTo(NAME_TAKEN);
    }

    @Test
    void anExpiredJwtStopsItsSessionWithoutUsingASequence() {
        scenario.one(open("carol", "shop"));
        scenario.timeMs = expiresAtMs;

        assertThat(scenario.apply(
                                inSession(1, "late"),
                                open("carol", "shop"),
                                submit(caller("carol", "shop"), send("late")))
                        .outcomes())
                .containsOnly(BAD_TOKEN);

        Command.Builder renewed = inSession(1, "renewed").toBuilder();
        renewed.getSessionRequestsBuilder().getJwtBuilder().setExpiresAtMs(expiresAtMs + 60_000);
        scenario.one(renewed.build());
        assertThat(scenario.bodies("bob")).containsExactly("renewed");
    }

    @Test
    void aJwtCannotCreateATokenWithMoreScopesOrALaterExpiry() {
        Caller carol = caller("carol", "shop");

        assertThat(scenario.one(createToken(carol, "wider", 3, 0)))
                .isEqualTo(new Outcome.Refused(Rejection.NOT_PERMITTED));
        scenario.apply(createToken(carol, "endless", 1, 0), createToken(carol, "longer", SCOPES, 600_000));

        assertThat(scenario.view().tokens("carol"))
                .extracting(StateView.TokenView::expiresAtMs)
                .containsExactly(expiresAtMs, expiresAtMs);
    }

    @Test
    void theFirstSubjectBindsAName() {
        var outcomes = scenario.apply(login("dana", "1"), login("dana", "2"), login("carol", "3"), login("carol", "4"))
                .outcomes();

        assertThat(outcomes)
                .containsExactly(
                        new Outcome.Registered(true), OTHER_SUBJECT, new Outcome.Registered(false), OTHER_SUBJECT);
        assertThat(scenario.one(login("dana", "1"))).isEqualTo(new Outcome.Registered(false));
    }

    @Test
    void theUnlockCodeBindsTheNameToItsHolder() {
        scenario.apply(login("carol", "wrong"), Commands.lock("carol", "code", 1_000));
        Command.Builder unlock = login("carol", "right").toBuilder();
        unlock.getRegisterPeerBuilder().setInvite(Commands.hash("code"));

        scenario.one(unlock.build());

        assertThat(scenario.one(login("carol", "wrong"))).isEqualTo(OTHER_SUBJECT);
        assertThat(scenario.one(login("carol", "right"))).isEqualTo(new Outcome.Registered(false));
    }

    @Test
    void olderFormatIgnoresSubjectsAndReservedNames(Scenario older) {
        Command.Builder reserved = login("dana", "1").toBuilder();
        reserved.getRegisterPeerBuilder().setReserved(true);
        older.format = Formats.QUEUES_AND_CHAT;

        assertThat(older.one(reserved.build())).isEqualTo(new Outcome.Registered(true));
        assertThat(older.view().jwtOwner("dana").orElseThrow().subject()).isEmpty();
        assertThat(scenario.one(reserved.build())).isEqualTo(new Outcome.Refused(Rejection.NAME_RESERVED));
    }

    @Test
    void anOperatorGivesAPeersNameToAnIssuer() {
        scenario.execute("alice", send("kept"));
        scenario.apply(createToken(TokenCommands.byKey("bob"), "t", 7, 0), Commands.lock("alice", "code", 1_000));

        scenario.apply(assign("bob"), assign("alice"));

        assertThat(scenario.one(login("bob", "other"))).isEqualTo(OTHER_SUBJECT);
        assertThat(scenario.one(open("bob", "shop"))).isInstanceOf(Outcome.SessionOpened.class);
        assertThat(scenario.one(TokenCommands.open("bob", "t"))).isEqualTo(BAD_TOKEN);
        assertThat(scenario.one(Commands.open("bob", Commands.key("bob"), 0)))
                .isEqualTo(new Outcome.Refused(Rejection.WRONG_KEY));
        assertThat(scenario.bodies("bob")).containsExactly("kept");
        assertThat(scenario.view().invites(ByteString.EMPTY, 10))
                .as("the unlock code")
                .isEmpty();
        assertThat(scenario.one(assign("nobody"))).isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_NAME));
    }

    @Test
    void grantOfTheFormerSubjectFailsAfterAnAssignment() {
        scenario.apply(login("carol", "former"));
        Command.Builder open = open("carol", "shop").toBuilder();
        open.getOpenSessionBuilder().getJwtBuilder().setSubject(Commands.hash("former"));
        assertThat(scenario.one(open.build())).isInstanceOf(Outcome.SessionOpened.class);

        scenario.apply(assign("carol"));

        assertThat(scenario.one(open.build())).isEqualTo(BAD_TOKEN);
    }

    private static Command assign(String peer) {
        return Command.newBuilder()
                .setAssignPeer(
                        AssignPeer.newBuilder().setPeer(peer).setIssuer("shop").setSubject(Commands.hash(peer)))
                .build();
    }

    private static Command login(String name, String subject) {
        Command.Builder command = register(name, "shop", ByteString.EMPTY).toBuilder();
        command.getRegisterPeerBuilder().setSubject(Commands.hash(subject));
        return command.build();
    }

    private static Command register(String name, String issuer, ByteString code) {
        return Command.newBuilder()
                .setRegisterPeer(RegisterPeer.newBuilder()
                        .setName(name)
                        .setIssuer(issuer)
                        .setInvite(code))
                .build();
    }

    private Command open(String peer, String issuer) {
        return Command.newBuilder()
                .setOpenSession(OpenSession.newBuilder().setPeer(peer).setJwt(jwt(issuer)))
                .build();
    }

    private Command inSession(long sequence, String body) {
        Command.Builder command = Commands.requests("carol", 1, sequence, 0, List.of(send(body))).toBuilder();
        command.getSessionRequestsBuilder().setJwt(jwt("shop"));
        return command.build();
    }

    private Caller caller(String peer, String issuer) {
        return Caller.newBuilder().setPeer(peer).setJwt(jwt(issuer)).build();
    }

    private JwtGrant jwt(String issuer) {
        return JwtGrant.newBuilder()
                .setIssuer(issuer)
                .setScopes(SCOPES)
                .setExpiresAtMs(expiresAtMs)
                .build();
    }

    private static Request send(String body) {
        return Commands.send("bob", body, 600_000);
    }
}
