package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SetProfile;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the rules that an issuer sets for its users, and suspension. */
@ExtendWith(ScenarioExtension.class)
final class UserRulesTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    UserRulesTest(Scenario scenario) {
        this.scenario =
                scenario.users("shop", "ann", "bob", "api").users("blog", "cyd").peers("agent");
        scenario.one(BackEndCommands.grant("api", "shop"));
    }

    private void set(IssuerRules.Builder rules) {
        scenario.issuers = List.of(rules.setIssuer("shop").build());
    }

    private static Request send(String to) {
        return Commands.send(to, "text", TTL_MS);
    }

    private static Request profile(String name) {
        return Request.newBuilder()
                .setSetProfile(SetProfile.newBuilder().setDisplayName(name).addTerms(name))
                .build();
    }

    /** Returns the rejection in a result, or "ok". */
    private static String code(Object result) {
        Matcher rejection = Pattern.compile("rejection=(\\w+)").matcher(result.toString());
        return rejection.find() ? rejection.group(1) : "ok";
    }

    private List<String> codes(String peer, Request... requests) {
        return scenario.execute(peer, requests).stream()
                .map(UserRulesTest::code)
                .toList();
    }

    @Test
    void messagesSchedulesEditsAndReactionsShareOneAllowance() {
        set(IssuerRules.newBuilder().setSendsPerMinute(4));
        Command edit = ChatCommands.edit("ann", "bob", 1, "edited");
        Command react = ChatCommands.react("ann", "bob", 1, "x");
        Command keyed = TokenCommands.submitOnce(TokenCommands.byKey("ann"), "bob", 1, "text", send("bob"));
        Command[] accepted = {
            scenario.next("ann", send("nobody"), OutboxCommands.delayed(send("bob"), 1)), keyed, edit, react
        };
        scenario.apply(accepted);

        scenario.restart();
        assertThat(scenario.executeOne("ann", send("bob")))
                .isEqualTo(new RequestResult.Refused(Rejection.ALLOWANCE_USED, 14_999));
        assertThat(scenario.apply(ChatCommands.edit("ann", "bob", 1, "again"), ChatCommands.react("ann", "bob", 1, "y"))
                        .outcomes())
                .containsOnly(new Outcome.Refused(Rejection.ALLOWANCE_USED, 14_998));
        assertThat(scenario.apply(
                                keyed,
                                edit,
                                react,
                                ChatCommands.unreact("ann", "bob", 1, "x"),
                                scenario.next("ann", Commands.markRead("ann~bob", 0)),
                                Commands.tick(TTL_MS, TTL_MS, 1_000))
                        .outcomes())
                .extracting(UserRulesTest::code)
                .containsOnly("ok");
        assertThat(scenario.bodies("bob")).containsExactly("edited", "text");

        scenario.timeMs += 14_995;
        assertThat(codes("ann", send("bob"))).containsExactly("ALLOWANCE_USED");
        assertThat(codes("ann", send("bob"), send("bob"))).containsExactly("ok", "ALLOWANCE_USED");
    }

    @Test
    void aBatchIsCutAtTheBurstAndItsResendGetsTheSameResults() {
        set(IssuerRules.newBuilder().setSendsPerMinute(3));
        Request five = Commands.joined(Collections.nCopies(5, send("bob"))).orElseThrow();
        Command batch = scenario.next("ann", five);
        scenario.timeMs += TTL_MS;

        List<RequestResult> results = Scenario.results(scenario.one(batch));

        assertThat(results)
                .extracting(UserRulesTest::code)
                .containsExactly("ok", "ok", "ok", "ALLOWANCE_USED", "ALLOWANCE_USED");
        scenario.timeMs += 60_000;
        assertThat(Scenario.results(scenario.one(batch))).isEqualTo(results);
        for (String exempt : List.of("api", "cyd", "agent")) {
            assertThat(codes(exempt, five)).containsOnly("ok");
        }
    }

    @Test
    void profilesAndReactionsCarryNoUncheckedText() {
        set(IssuerRules.newBuilder().setFixedProfiles(true).setEmojiReactions(true));
        scenario.execute("api", send("ann"));
        Command.Builder emoji = ChatCommands.react("ann", "api", 1, "\u2764").toBuilder();
        emoji.getChatCommandBuilder().getReactBuilder().setEmoji(true);

        assertThat(scenario.apply(
                                scenario.next("ann", profile("support")),
                                ChatCommands.react("ann", "api", 1, "555-0100"),
                                emoji.build(),
                                scenario.next("api", profile("support")),
                                ChatCommands.react("api", "ann", 1, "seen"))
                        .outcomes())
                .extracting(UserRulesTest::code)
                .containsExactly("PROFILE_FIXED", "NOT_AN_EMOJI", "ok", "ok", "ok");
    }

    @Test
    void noRuleAppliesBeforeLogFormat16(@TempDir Path directory) {
        try (Scenario old = new Scenario(directory)) {
            old.format = Formats.VERSION_0_4;
            old.users("shop", "ann").peers("agent");
            old.issuers = List.of(IssuerRules.newBuilder()
                    .setIssuer("shop")
                    .setIsolated(true)
                    .setSendsPerMinute(1)
                    .build());
            old.execute("ann", send("agent"), send("agent"), Commands.createGroup("lobby"));
            assertThat(old.bodies("agent")).hasSize(2);

            old.format = Formats.VERSION_0_5;
            assertThat(old.executeOne("agent", Commands.joinGroup("lobby")))
                    .isEqualTo(Scenario.refused(Rejection.UNKNOWN_NAME));
            assertThat(old.view()
                            .groups()
                            .publicGroups("ann", Set.of("shop"), "", 10)
                            .groups())
                    .extracting("name")
                    .containsExactly("lobby");
        }
    }

    @Test
    void whatWasPendingBeforeTheIsolationDoesNotCross() {
        scenario.execute(
                "cyd",
                Commands.createGroup("club"),
                Commands.invite("club", "ann"),
                send("ann"),
                OutboxCommands.delayed(send("ann"), 100));
        set(IssuerRules.newBuilder().setIsolated(true));
        scenario.tickAfter(100);

        assertThat(scenario.view().schedules().schedule("cyd", 1).orElseThrow().state())
                .isEqualTo(ScheduleView.State.FAILED);
        assertThat(scenario.view().invitationsOf("ann", Set.of("shop"), "", 10)).isEmpty();
        assertThat(codes("ann", Commands.joinGroup("club"))).containsExactly("UNKNOWN_NAME");
        assertThat(scenario.apply(ChatCommands.edit("cyd", "ann", 1, "new"), ChatCommands.react("ann", "cyd", 1, "x"))
                        .outcomes())
                .containsOnly(new Outcome.Refused(Rejection.UNKNOWN_NAME));
    }

    @Test
    void onlyTheBackEndBringsAPeerAcrossTheBoundary() {
        set(IssuerRules.newBuilder().setIsolated(true));
        assertThat(codes("api", send("agent"), send("ann"), Commands.createGroup("help")))
                .containsOnly("ok");
        assertThat(codes("ann", send("api"), send("bob"), Commands.joinGroup("help")))
                .containsOnly("ok");
        assertThat(codes("agent", send("ann"), Commands.joinGroup("help"))).containsOnly("UNKNOWN_NAME");

        scenario.execute("api", Commands.invite("help", "agent"));
        assertThat(codes("agent", Commands.joinGroup("help"), send("help"))).containsOnly("ok");
        scenario.execute("api", Commands.setRole("help", "agent", Role.ROLE_ADMIN, false));
        assertThat(codes("agent", Commands.invite("help", "cyd"), Commands.invite("help", "bob"), send("ann")))
                .containsOnly("UNKNOWN_NAME");

        scenario.one(BackEndCommands.grant("api", ""));
        assertThat(codes("cyd", Commands.joinGroup("help"))).containsExactly("UNKNOWN_NAME");
    }

    @Test
    void noCursorNamesAHiddenProfile() {
        for (int entry = 0; entry < 6; entry++) {
            scenario.apply(IntStream.range(entry * 900, (entry + 1) * 900)
                    .mapToObj(i -> "b" + (1_000 + i) + "-hidden")
                    .flatMap(name -> Stream.of(
                            BackEndCommands.register("shop", name),
                            BackEndCommands.open("shop", name),
                            scenario.next(name, profile(name))))
                    .toArray(Command[]::new));
        }
        Stream.of("agent", "cyd").forEach(peer -> scenario.execute(peer, profile(peer)));

        List<String> found = new ArrayList<>();
        ByteString cursor = ByteString.EMPTY;
        do {
            ChatView.ProfilePage page = scenario.view().chat().search("agent", Set.of("shop"), "", "", cursor, 1);
            page.profiles().forEach(profile -> found.add(profile.peer()));
            cursor = page.next();
            assertThat(cursor.toStringUtf8()).doesNotContain("-");
        } while (!cursor.isEmpty());
        assertThat(found).containsExactly("agent", "cyd");
    }

    @Test
    void aSuspensionRefusesEveryCommandInFlightUntilItEnds() {
        scenario.apply(
                TokenCommands.createToken(TokenCommands.byKey("ann"), "token", 7, 0),
                scenario.next("bob", send("ann")));
        Command[] commands = {
            scenario.next("ann", send("bob")),
            TokenCommands.submit(TokenCommands.byToken("ann", "token"), send("bob")),
            BackEndCommands.open("shop", "ann"),
            TokenCommands.open("ann", "token"),
            ChatCommands.react("ann", "bob", 1, "x")
        };

        assertThat(scenario.apply(BackEndCommands.suspend("api", "shop", "ann", true))
                        .effects())
                .contains(Effect.AccessEnded.ofPeer("ann", 0, Rejection.SUSPENDED));
        assertThat(scenario.apply(commands).outcomes()).containsOnly(new Outcome.Refused(Rejection.SUSPENDED));

        scenario.one(BackEndCommands.suspend("api", "shop", "ann", false));
        assertThat(scenario.apply(commands).outcomes())
                .extracting(UserRulesTest::code)
                .containsOnly("ok");
        assertThat(scenario.bodies("ann")).containsExactly("text");
    }

    @Test
    void aSuspensionBelongsToOneIssuer() {
        assertThat(code(scenario.one(BackEndCommands.suspend("api", "shop", "cyd", true))))
                .isEqualTo("NAME_TAKEN");
        assertThat(code(scenario.one(BackEndCommands.suspend("api", "shop", "api", true))))
                .isEqualTo("NOT_YOURSELF");
        scenario.apply(
                BackEndCommands.suspend("api", "shop", "ann", true),
                Commands.lock("ann", "code", TTL_MS),
                BackEndCommands.assign("ann", "shop"));
        assertThat(code(scenario.one(BackEndCommands.open("shop", "ann")))).isEqualTo("SUSPENDED");

        scenario.one(BackEndCommands.assign("ann", "blog"));
        assertThat(code(scenario.one(BackEndCommands.open("blog", "ann")))).isEqualTo("ok");
    }

    @Test
    void aFieldThatARequestKeepsIsNotOverwrittenWithWhatItsRouterRead() {
        Command.Builder rename = BackEndCommands.suspend("api", "shop", "ann", false).toBuilder();
        Command.Builder list = rename.clone();
        rename.getBackEndCommandBuilder()
                .getPutUserBuilder()
                .getProfileBuilder()
                .setDisplayName("new")
                .addTerms("new")
                .setDescription("new")
                .addTags("new")
                .setListed(false);
        list.getBackEndCommandBuilder()
                .getPutUserBuilder()
                .getProfileBuilder()
                .setDisplayName("stale")
                .addTerms("stale")
                .setDescription("stale")
                .addTags("stale")
                .setListed(true)
                .setKeepDisplayName(true)
                .setKeepDescription(true)
                .setKeepTags(true);

        scenario.apply(rename.build(), list.build());

        assertThat(scenario.view()
                        .chat()
                        .search("bob", Set.of(), "new", "", ByteString.EMPTY, 10)
                        .profiles())
                .extracting("displayName", "description", "tags")
                .containsExactly(tuple("new", "new", List.of("new")));
    }
}
