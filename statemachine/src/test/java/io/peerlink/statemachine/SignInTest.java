package io.peerlink.statemachine;

import static io.peerlink.statemachine.SignInCommands.LIFETIME_MS;
import static io.peerlink.statemachine.SignInCommands.LINK_MS;
import static io.peerlink.statemachine.SignInCommands.end;
import static io.peerlink.statemachine.SignInCommands.endAllAsOperator;
import static io.peerlink.statemachine.SignInCommands.link;
import static io.peerlink.statemachine.SignInCommands.linkDevice;
import static io.peerlink.statemachine.SignInCommands.redeem;
import static io.peerlink.statemachine.SignInCommands.revoke;
import static io.peerlink.statemachine.SignInCommands.throughProvider;
import static io.peerlink.statemachine.TokenCommands.byToken;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Sign-in links and sign-ins in the state machine. */
@ExtendWith(ScenarioExtension.class)
final class SignInTest {
    private Scenario scenario;

    @BeforeEach
    void createUsers(Scenario fresh) {
        scenario = fresh.users("shop", "ann", "ben").peers("api");
        scenario.one(BackEndCommands.grant("api", "shop"));
    }

    @Test
    void aLinkWorksOnceAndARepeatGetsTheFirstToken() {
        scenario.one(link("ann", "link", 1));

        List<Outcome> outcomes = scenario.apply(
                        redeem("ann", "link", "ann", "first"),
                        redeem("ann", "link", "ann", "second"),
                        redeem("ann", "link", "ann", "first"))
                .outcomes();

        TokenView token = ((Outcome.TokenCreated) outcomes.get(0)).token();
        assertThat(token.expiresAtMs()).isEqualTo(scenario.timeMs + LIFETIME_MS);
        assertThat(outcomes.get(1)).isEqualTo(refused(Rejection.BAD_SIGN_IN));
        assertThat(outcomes.get(2)).isEqualTo(new Outcome.TokenCreated(token, Commands.hash("salt first")));
        assertThat(scenario.view().tokens("ann")).containsExactly(token);
    }

    @Test
    void anErasureRemembersTheSignInsThatItEnded() {
        scenario.one(link("ann", "link", 1));
        ByteString hash = ((Outcome.TokenCreated) scenario.one(redeem("ann", "link", "ann", "phone")))
                .token()
                .hash();
        assertThat(scenario.view().erasures().endedSignIn("ann", hash)).isFalse();

        scenario.one(OutboxCommands.eraseByOperator("ann", true));
        scenario.drain();

        assertThat(scenario.view().erasures().endedSignIn("ann", hash)).isTrue();
        assertThat(scenario.view().erasures().endedSignIn("ann", Commands.hash("another")))
                .isFalse();
    }

    @Test
    void aLinkOpensOnlyItsOwnUser() {
        scenario.apply(link("ann", "link", 1), link("", "open", 5));

        assertThat(scenario.one(redeem("ann", "link", "ben", "token"))).isEqualTo(refused(Rejection.BAD_SIGN_IN));
        assertThat(scenario.one(redeem("ben", "link", "ben", "token"))).isEqualTo(refused(Rejection.BAD_SIGN_IN));
        assertThat(scenario.one(redeem("", "open", "ben", "token"))).isEqualTo(refused(Rejection.BAD_SIGN_IN));
        assertThat(scenario.one(link("api", "other", 1))).isEqualTo(new Outcome.LinksCreated(List.of()));
    }

    @Test
    void anExpiredLinkIsRefusedAndDeleted() {
        scenario.apply(link("ann", "link", 1), link("", "open", 5));
        scenario.timeMs += LINK_MS;

        assertThat(scenario.view().signIns().link("ann", Commands.hash("link"), scenario.timeMs))
                .isEmpty();
        assertThat(scenario.one(redeem("ann", "link", "ann", "token"))).isEqualTo(refused(Rejection.BAD_SIGN_IN));
        scenario.drain();
        assertThat(scenario.rows().getOrDefault(ColumnFamily.SIGN_IN_LINKS, 0)).isZero();
    }

    @Test
    void aDeletedLinkLeavesNoTask() {
        scenario.apply(link("ann", "used", 1), link("ann", "revoked", 1), link("ann", "kept", 1));
        scenario.apply(link("ben", "ended", 1), link("", "open", 1));

        signedIn(redeem("ann", "used", "ann", "token"));
        scenario.apply(revoke("ann", "revoked"), endAllAsOperator("ben"), revoke("", "open"));
        assertThat(hasLinkTask()).as("the kept link's").isTrue();
        scenario.one(revoke("ann", "kept"));

        assertThat(hasLinkTask()).isFalse();
    }

    @Test
    void aLinkForNewUsersCreatesOneUserPerUse() {
        scenario.one(link("", "open", 2));

        signedIn(redeem("", "open", "new-1", "one"));
        signedIn(redeem("", "open", "new-1", "one"));
        scenario.one(end(byToken("new-1", "one"), "one"));
        assertThat(scenario.one(redeem("", "open", "new-1", "one")))
                .as("after the sign-out")
                .isEqualTo(refused(Rejection.BAD_SIGN_IN));
        signedIn(redeem("", "open", "new-2", "two"));

        assertThat(scenario.one(redeem("", "open", "new-3", "three"))).isEqualTo(refused(Rejection.BAD_SIGN_IN));
        assertThat(scenario.view().signIns().users("shop", ByteString.EMPTY, 10).entries())
                .containsExactly("ann", "ben", "new-1", "new-2");
    }

    @Test
    void anInvitationAdmitsAsManyNewUsersAsItHasUses() {
        scenario.apply(link("", "open", 1), link("ann", "personal", 1));

        signedIn(SignInCommands.invited("ben", "open"));
        assertThat(scenario.one(SignInCommands.invited("cat", "personal")))
                .isEqualTo(refused(Rejection.INVITE_INVALID));
        signedIn(SignInCommands.invited("cat", "open"));
        signedIn(SignInCommands.invited("cat", "open"));

        assertThat(scenario.one(SignInCommands.invited("dan", "open"))).isEqualTo(refused(Rejection.INVITE_INVALID));
        assertThat(scenario.view().signIns().users("shop", ByteString.EMPTY, 10).entries())
                .containsExactly("ann", "ben", "cat");
    }

    @Test
    void linksAreBounded() {
        IntStream.range(0, 12).forEach(i -> {
            scenario.timeMs++;
            scenario.one(link("ann", "link " + i, 1));
        });
        IntStream.range(0, 100).forEach(i -> scenario.one(link("", "open " + i, 1)));

        assertThat(links("ann")).hasSize(10).doesNotContain(Commands.hash("link 0"), Commands.hash("link 1"));
        assertThat(scenario.one(link("", "another", 1))).isEqualTo(refused(Rejection.TOO_MANY_LINKS));
        assertThat(scenario.one(revoke("", "open 7"))).isEqualTo(new Outcome.SignInsEnded(1));
        assertThat(scenario.one(link("", "another", 1))).isInstanceOf(Outcome.LinksCreated.class);
        assertThat(links("")).hasSize(110).doesNotHaveDuplicates();
    }

    @Test
    void aDeviceGetsNoLaterExpiryAndItsLinkEndsWithItsCreator() {
        TokenView laptop = signedIn(throughProvider("ann", "sub", "laptop", "Ann"));
        scenario.timeMs += 1_000;
        scenario.apply(
                linkDevice(byToken("ann", "laptop"), "for phone"), linkDevice(byToken("ann", "laptop"), "for tablet"));

        assertThat(signedIn(redeem("ann", "for phone", "ann", "phone")).expiresAtMs())
                .isEqualTo(laptop.expiresAtMs());
        scenario.one(end(byToken("ann", "phone"), "laptop"));

        assertThat(scenario.one(redeem("ann", "for tablet", "ann", "tablet")))
                .isEqualTo(refused(Rejection.BAD_SIGN_IN));
        assertThat(tokens("ann")).containsExactly(Commands.hash("phone"));
    }

    @Test
    void onlyASignInLinksADevice() {
        signedIn(throughProvider("ann", "sub", "laptop", "Ann"));
        scenario.one(TokenCommands.createToken(byToken("ann", "laptop"), "script", 1, 0));

        assertThat(scenario.one(linkDevice(byToken("ann", "script"), "link")))
                .isEqualTo(refused(Rejection.NOT_A_SIGN_IN));
        assertThat(scenario.one(linkDevice(TokenCommands.byKey("api"), "link")))
                .isEqualTo(refused(Rejection.NOT_A_SIGN_IN));
    }

    @Test
    void endingAllEndsLinksAndTheTokensOfSignIns() {
        scenario.one(TokenCommands.createToken(TokenCommands.byKey("ann"), "own", 1, 0));
        signedIn(throughProvider("ann", "sub", "laptop", "Ann"));
        scenario.apply(TokenCommands.createToken(byToken("ann", "laptop"), "script", 1, 0), link("ann", "link", 1));

        ApplyResult result = scenario.apply(endAllAsOperator("ann"));

        assertThat(result.outcomes()).containsExactly(new Outcome.SignInsEnded(1));
        assertThat(result.effects())
                .filteredOn(Effect.AccessEnded.class::isInstance)
                .hasSize(2);
        assertThat(tokens("ann")).containsExactly(Commands.hash("own"));
        assertThat(links("ann")).isEmpty();
    }

    @Test
    void endingAllPausesTheWebhookThatASignInSet() {
        signedIn(throughProvider("ann", "sub", "stolen", "Ann"));
        scenario.one(OutboxCommands.setWebhook(byToken("ann", "stolen")));

        scenario.one(endAllAsOperator("ann"));

        assertThat(scenario.view().webhooks().webhook("ann").orElseThrow().paused())
                .isTrue();
    }

    @Test
    void atTheTokenLimitTheOldestSignInEnds() {
        scenario.one(TokenCommands.createToken(TokenCommands.byKey("ann"), "own", 1, 0));
        for (String token : List.of("first", "second", "third")) {
            scenario.timeMs++;
            signedIn(throughProvider("ann", "sub", token, "Ann"));
        }

        assertThat(tokens("ann"))
                .containsExactlyInAnyOrder(Commands.hash("own"), Commands.hash("second"), Commands.hash("third"));
    }

    @Test
    void aRefusalLeavesTheLinkUsable() {
        List.of("a", "b", "c")
                .forEach(token -> scenario.one(TokenCommands.createToken(TokenCommands.byKey("ann"), token, 1, 0)));
        scenario.one(link("ann", "link", 1));

        assertThat(scenario.one(redeem("ann", "link", "ann", "token"))).isEqualTo(refused(Rejection.TOO_MANY_TOKENS));
        scenario.one(TokenCommands.revoke(TokenCommands.byKey("ann"), "a"));
        signedIn(redeem("ann", "link", "ann", "token"));
    }

    @Test
    void theProviderBindsTheSubjectAndFillsOnlyAnEmptyProfile() {
        signedIn(throughProvider("cat", "sub", "first", "Cat"));
        signedIn(throughProvider("cat", "sub", "second", "Catherine"));

        assertThat(scenario.view().chat().profile("cat").orElseThrow())
                .extracting(ChatView.Profile::displayName, ChatView.Profile::listed)
                .containsExactly("Cat", true);
        assertThat(scenario.one(throughProvider("cat", "other", "third", "Cat")))
                .isEqualTo(refused(Rejection.ACCOUNT_CLOSED));
        assertThat(scenario.one(throughProvider("api", "sub", "fourth", "Cat")))
                .isEqualTo(refused(Rejection.ACCOUNT_CLOSED));
    }

    @Test
    void aRegistrationCannotRetrieveTheTokenOfASignIn() {
        signedIn(throughProvider("ann", "sub", "laptop", "Ann"));
        Command.Builder register =
                TokenCommands.register("ann", "x", Admission.ADMISSION_OPEN, ByteString.EMPTY).toBuilder();
        register.getRegisterPeerBuilder().setIdempotencyKey(Commands.hash("key laptop"));

        assertThat(scenario.one(register.build())).isEqualTo(refused(Rejection.NAME_TAKEN));
    }

    private TokenView signedIn(Command command) {
        Outcome outcome = scenario.one(command);
        assertThat(outcome).isInstanceOf(Outcome.TokenCreated.class);
        return ((Outcome.TokenCreated) outcome).token();
    }

    private boolean hasLinkTask() {
        return scenario.stored(rows -> DueTask.exists(rows, DueTask.Type.SIGN_IN_LINKS));
    }

    private List<ByteString> tokens(String peer) {
        return scenario.view().tokens(peer).stream().map(TokenView::hash).toList();
    }

    private List<ByteString> links(String peer) {
        List<ByteString> hashes = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            SignInView.Page<SignInView.Link> page =
                    scenario.view().signIns().links("shop", peer, after, 7, scenario.timeMs);
            page.entries().forEach(link -> hashes.add(link.hash()));
            after = page.next();
        } while (!after.isEmpty());
        return hashes;
    }

    private static Outcome refused(Rejection rejection) {
        return new Outcome.Refused(rejection);
    }
}
