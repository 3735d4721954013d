package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.ContactCommand;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is due by push and by mail, and how subscriptions and addresses begin and end. */
@ExtendWith(ScenarioExtension.class)
final class ContactTest {
    private static final long AFTER_MS = 5_000;
    private static final String ADDRESS = "bob@example.com";
    private static final Caller PHONE = TokenCommands.byToken("bob", "phone");

    private final Scenario scenario;

    ContactTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "carol").users("shop", "bob", "eve");
        scenario.execute("alice", RoomCommands.createChannel("hall"));
        Stream.of("bob", "carol").forEach(peer -> scenario.execute(peer, Commands.joinGroup("hall")));
        signIn("bob", "phone");
        assertThat(scenario.one(ContactCommands.subscribe(PHONE, "https://push.invalid/phone")))
                .isEqualTo(new Outcome.Done());
    }

    private void signIn(String user, String token) {
        scenario.apply(SignInCommands.link(user, token, 1), SignInCommands.redeem(user, token, user, token));
    }

    private ContactView.Contact contact() {
        return scenario.view().contacts().of("bob", scenario.timeMs);
    }

    private ContactView.Plan plan(boolean byMail, String... held) {
        return scenario.view()
                .contacts()
                .plan("bob", new ContactView.Query(byMail, 0, AFTER_MS, Set.of(held), Set.of()), scenario.timeMs);
    }

    /** Lets the delay pass, logs what is due, and describes it. */
    private List<String> send(boolean byMail, String... held) {
        scenario.timeMs += AFTER_MS;
        ContactView.Plan plan = plan(byMail, held);
        plan.position()
                .ifPresent(position -> scenario.one(ContactCommands.byRouter(
                        "bob",
                        ContactCommand.newBuilder()
                                .setProgress(ContactCommand.Progress.newBuilder()
                                        .setByMail(byMail)
                                        .setPosition(position)))));
        return Stream.concat(
                        plan.messages().stream()
                                .map(each -> each.conversation() + " " + each.lastSequence() + " x" + each.count()),
                        plan.invitations().stream().map(each -> "invited to " + each.group()))
                .toList();
    }

    private List<String> push(String... held) {
        return send(false, held);
    }

    @Test
    void eachMediumReportsMentionsRepliesDirectMessagesAndInvitationsOnce() {
        scenario.execute("bob", RoomCommands.post("hall"));
        scenario.execute(
                "alice",
                RoomCommands.post("hall"),
                RoomCommands.post("hall", "bob"),
                RoomCommands.reply("hall", 1),
                RoomCommands.post("bob"),
                Commands.createPrivateGroup("board"),
                Commands.invite("board", "bob"));
        assertThat(plan(false).messages()).isEmpty();
        assertThat(plan(false).nextMs()).isEqualTo(scenario.view().clockMs() + AFTER_MS);

        List<String> all = List.of("hall 4 x2", "alice~bob 1 x1", "invited to board");
        assertThat(push()).isEqualTo(all);
        assertThat(push()).isEmpty();
        scenario.restart();
        assertThat(push()).isEmpty();
        assertThat(send(true)).isEqualTo(all);
        assertThat(plan(true))
                .isEqualTo(new ContactView.Plan(List.of(), List.of(), Optional.empty(), ContactView.NEVER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "retracted", "blocked", "muted"})
    void aMessageThatNoLongerAsksForAttentionIsNotDue(String event) {
        scenario.execute("alice", RoomCommands.post("hall", "bob"), RoomCommands.post("bob"));
        scenario.confirmAll("bob");

        for (String conversation : List.of("hall", "alice~bob")) {
            switch (event) {
                case "read" -> scenario.execute("bob", Commands.markRead(conversation, 1));
                case "retracted" -> scenario.one(OutboxCommands.retract("alice", conversation, 1));
                case "blocked" -> scenario.execute("bob", Commands.setBlocked("alice", true));
                default -> scenario.one(ChatCommands.mute("bob", conversation, Long.MAX_VALUE));
            }
        }

        assertThat(push()).isEmpty();
        assertThat(send(true)).isEmpty();
    }

    @Test
    void aMemberWhoHasLostAccessGetsNothing() {
        scenario.one(ContactCommands.setChannel(PHONE, "hall"));
        scenario.execute("alice", Commands.createGroup("team"));
        scenario.execute("bob", Commands.joinGroup("team"));
        scenario.execute("alice", RoomCommands.post("hall", "bob"), RoomCommands.post("team"));

        scenario.execute("alice", Commands.remove("hall", "bob", true), Commands.remove("team", "bob", false));

        assertThat(push()).isEmpty();
        assertThat(send(true)).isEmpty();
        assertThat(scenario.view().contacts().subscribers("hall")).isEmpty();
    }

    @Test
    void aBackgroundTabsConfirmationDoesNotHideAMessage() {
        scenario.execute("alice", RoomCommands.post("bob"));

        scenario.confirmAll("bob");

        assertThat(push()).containsExactly("alice~bob 1 x1");
    }

    @Test
    void aHeldConversationWaitsAndDelaysNoOther() {
        scenario.execute("alice", RoomCommands.post("bob"), RoomCommands.post("hall", "bob"));
        for (int i = 0; i < 20; i++) {
            scenario.execute("carol", RoomCommands.post("bob"));
        }

        assertThat(push("alice~bob", "hall")).containsExactly("bob~carol 20 x20");
        assertThat(plan(false, "alice~bob", "hall").nextMs()).isEqualTo(ContactView.NEVER);
        assertThat(push()).containsExactly("hall 1 x1", "alice~bob 1 x1");
    }

    @Test
    void aSubscriberGetsPushesForTheNewPostsOfOthersButNoMail() {
        scenario.execute("alice", RoomCommands.post("hall"));
        scenario.one(ContactCommands.setChannel(PHONE, "hall"));
        scenario.execute("alice", RoomCommands.post("hall"), RoomCommands.reply("hall", 1));
        scenario.execute("carol", RoomCommands.post("hall"));

        assertThat(scenario.view().contacts().subscribers("hall")).containsExactly("bob");
        assertThat(push()).containsExactly("hall 4 x2");
        assertThat(send(true)).isEmpty();
        scenario.execute("bob", RoomCommands.post("hall"));
        assertThat(push()).isEmpty();
    }

    @Test
    void onlyASignInChangesAContact() {
        scenario.one(TokenCommands.createToken(PHONE, "script", SignInCommands.SCOPES, 0));
        Caller script = TokenCommands.byToken("bob", "script");

        assertThat(scenario.apply(
                                ContactCommands.subscribe(script, "https://push.invalid/"),
                                ContactCommands.setAddress(script, ADDRESS))
                        .outcomes())
                .containsOnly(new Outcome.Refused(Rejection.NOT_A_SIGN_IN));
    }

    @Test
    void aSubscriptionMovesWithItsBrowserAndEndsWithItsSignIn() {
        signIn("bob", "again");
        Caller again = TokenCommands.byToken("bob", "again");

        scenario.one(ContactCommands.subscribe(again, "https://push.invalid/phone"));
        assertThat(contact().devices()).containsOnlyKeys(Commands.hash("again"));

        scenario.one(SignInCommands.end(again, "again"));
        assertThat(contact().devices()).isEmpty();
    }

    @Test
    void anAddressIsStoredOnlyOnceItsLinkHasBeenUsed() {
        scenario.one(ContactCommands.mailedLink("bob", "first", "olive", ADDRESS));
        scenario.one(ContactCommands.byRouter("bob", ContactCommand.newBuilder().setInvited(ADDRESS)));
        assertThat(contact().settings().getAddress()).isEmpty();
        assertThat(scenario.view().contacts().holder("shop", ADDRESS)).contains("bob");

        scenario.one(SignInCommands.redeem("bob", "first", "bob", "laptop"));

        assertThat(contact().settings().getAddress()).isEqualTo(ADDRESS);
        signIn("eve", "eve");
        assertThat(scenario.one(ContactCommands.setAddress(TokenCommands.byToken("eve", "eve"), ADDRESS)))
                .isEqualTo(new Outcome.Refused(Rejection.ADDRESS_TAKEN));
    }

    @Test
    void aNewAddressEndsTheLinksOfTheOldOne() {
        scenario.one(ContactCommands.setAddress(PHONE, ADDRESS));
        scenario.one(ContactCommands.mailedLink("bob", "old", "", ADDRESS));

        scenario.one(ContactCommands.setAddress(PHONE, "new@example.com"));

        assertThat(scenario.view().contacts().holder("shop", ADDRESS)).isEmpty();
        assertThat(scenario.one(SignInCommands.redeem("bob", "old", "bob", "thief")))
                .isEqualTo(new Outcome.Refused(Rejection.BAD_SIGN_IN));
    }

    @Test
    void requestedLinksDoNotDisplaceAnOperatorsLink() {
        scenario.one(SignInCommands.link("bob", "operator's", 1));

        for (int i = 0; i < 12; i++) {
            scenario.timeMs++;
            scenario.one(ContactCommands.mailedLink("bob", "requested " + i, "", ADDRESS));
        }

        assertThat(scenario.one(SignInCommands.redeem("bob", "operator's", "bob", "laptop")))
                .isInstanceOf(Outcome.TokenCreated.class);
    }

    @Test
    void anOperatorWhoEndsAllSignInsAlsoRemovesTheAddress() {
        scenario.one(ContactCommands.setAddress(PHONE, "thief@example.com"));

        scenario.one(SignInCommands.endAllAsOperator("bob"));

        assertThat(scenario.view().contacts().holder("shop", "thief@example.com"))
                .isEmpty();
    }

    private boolean mailsLinkTo(String address) {
        return !((Outcome.LinksCreated) scenario.one(ContactCommands.mailedLink("bob", "asked", "", address)))
                .links()
                .isEmpty();
    }

    @Test
    void noEarlierAddressReturnsOnceTheStoredOneIsRemoved() {
        assertThat(mailsLinkTo(ADDRESS)).isTrue();
        scenario.one(ContactCommands.setAddress(PHONE, "new@example.com"));
        assertThat(mailsLinkTo(ADDRESS)).isFalse();

        scenario.one(ContactCommands.setAddress(PHONE, ""));

        assertThat(mailsLinkTo(ADDRESS)).isFalse();
        assertThat(scenario.one(ContactCommands.mailedLink("bob", "again", "olive", ADDRESS)))
                .isEqualTo(new Outcome.LinksCreated(List.of()));
    }

    @Test
    void anOperatorShutsOutTheMailboxOfAUserWithoutAStoredAddress() {
        scenario.one(SignInCommands.endAllAsOperator("bob"));

        assertThat(mailsLinkTo(ADDRESS)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"phone, true", "laptop, false"})
    void signingOutEverywhereKeepsOnlyAnAddressThatThisDeviceEntered(String device, boolean kept) {
        signIn("bob", "laptop");
        scenario.one(ContactCommands.setAddress(TokenCommands.byToken("bob", device), ADDRESS));
        Command.Builder endAll = SignInCommands.end(PHONE, "phone").toBuilder();
        endAll.getSignInCommandBuilder().getEndBuilder().setAll(true);

        scenario.one(endAll.build());

        assertThat(mailsLinkTo(ADDRESS)).isEqualTo(kept);
    }

    @Test
    void anOperatorWhoEndsOneSignInRemovesTheAddressThatItEntered() {
        scenario.one(ContactCommands.setAddress(PHONE, ADDRESS));
        Command.Builder end =
                SignInCommands.end(Caller.newBuilder().setPeer("bob").build(), "phone").toBuilder();
        end.getSignInCommandBuilder().getEndBuilder().setByOperator(true);

        scenario.one(end.build());

        assertThat(mailsLinkTo(ADDRESS)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnprovedAddressEndsWithItsLinkOrWithAnotherWayIn(boolean revokes) {
        scenario.one(ContactCommands.mailedLink("bob", "first", "olive", ADDRESS));
        scenario.one(ContactCommands.byRouter("bob", ContactCommand.newBuilder().setInvited(ADDRESS)));

        if (revokes) {
            scenario.one(SignInCommands.revoke("bob", "first"));
            scenario.one(
                    ContactCommands.byRouter("bob", ContactCommand.newBuilder().setInvited(ADDRESS)));
        } else {
            signIn("bob", "laptop");
        }

        assertThat(scenario.view().contacts().holder("shop", ADDRESS)).isEmpty();
    }

    @Test
    void anErasureLeavesNoRow() {
        scenario.apply(ContactCommands.setAddress(PHONE, ADDRESS), ContactCommands.setChannel(PHONE, "hall"));
        scenario.one(ContactCommands.mailedLink("bob", "link", "", ADDRESS));

        scenario.one(OutboxCommands.eraseByOperator("bob", true));
        scenario.one(ContactCommands.byRouter("bob", ContactCommand.newBuilder().setInvited(ADDRESS)));
        scenario.one(ContactCommands.byRouter(
                "bob", ContactCommand.newBuilder().setProgress(ContactCommand.Progress.getDefaultInstance())));
        scenario.drain();

        assertThat(scenario.tablesWith(ADDRESS)).isEmpty();
        assertThat(scenario.tablesWith("push.invalid")).isEmpty();
        assertThat(scenario.tablesWith("bob"))
                .doesNotContain(ColumnFamily.CONTACTS, ColumnFamily.ADDRESSES, ColumnFamily.CHANNEL_SUBSCRIBERS);
    }

    @Test
    void aRenewalExtendsASignInAndNeverShortensOrRevivesIt() {
        long expiresAtMs =
                scenario.view().token("bob", PHONE.getToken()).orElseThrow().expiresAtMs();
        scenario.one(renew(1));
        assertThat(scenario.view().token("bob", PHONE.getToken()).orElseThrow().expiresAtMs())
                .isEqualTo(expiresAtMs);

        scenario.timeMs = expiresAtMs - 1_000;
        scenario.one(renew(SignInCommands.LIFETIME_MS));
        scenario.timeMs = expiresAtMs + 1_000;
        assertThat(contact().devices()).hasSize(1);

        scenario.timeMs += SignInCommands.LIFETIME_MS;
        assertThat(contact().devices()).isEmpty();
        assertThat(scenario.one(renew(SignInCommands.LIFETIME_MS))).isEqualTo(new Outcome.Refused(Rejection.BAD_TOKEN));
    }

    private static Command renew(long ttlMs) {
        Command.Builder command = Command.newBuilder();
        command.getSignInCommandBuilder().getRenewBuilder().setCaller(PHONE).setTtlMs(ttlMs);
        return command.build();
    }
}
