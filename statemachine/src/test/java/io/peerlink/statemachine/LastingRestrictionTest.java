package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restriction outlasts the path by which a peer returns, and does not depend on who holds a grant later. */
@ExtendWith(ScenarioExtension.class)
final class LastingRestrictionTest {
    private static final Set<String> ISOLATED = Set.of("shop", "blog");
    private static final long TTL_MS = 1_000_000;

    private static void prepare(Scenario scenario) {
        scenario.users("shop", "ann").users("blog", "cyd").peers("api", "outsider");
        scenario.issuers = ISOLATED.stream()
                .sorted()
                .map(issuer -> IssuerRules.newBuilder()
                        .setIssuer(issuer)
                        .setIsolated(true)
                        .build())
                .toList();
    }

    /** Returns the peers that see the public group. */
    private static List<String> sideOf(Scenario scenario, String group) {
        return Stream.of("ann", "cyd", "outsider")
                .filter(peer -> !scenario.view().isolation(ISOLATED).hidesGroup(group, peer))
                .toList();
    }

    static List<Command> endsOfAGrant() {
        return List.of(
                BackEndCommands.grant("api", ""),
                BackEndCommands.grant("api", "blog"),
                BackEndCommands.assign("api", "blog"),
                OutboxCommands.eraseByOperator("api", false));
    }

    @ParameterizedTest
    @MethodSource("endsOfAGrant")
    void aGroupFromBeforeTheGrantKeepsItsSide(Command end, Scenario scenario) {
        prepare(scenario);
        scenario.execute("api", Commands.createGroup("lobby"));
        scenario.one(BackEndCommands.grant("api", "shop"));

        scenario.one(end);

        assertThat(scenario.executeOne("outsider", Commands.joinGroup("lobby")))
                .isEqualTo(Scenario.refused(Rejection.UNKNOWN_NAME));
        assertThat(sideOf(scenario, "lobby")).containsExactly("ann");
    }

    @Test
    void eachGroupKeepsTheFirstSideThatItsCreatorTakesAfterwards(Scenario scenario) {
        prepare(scenario);
        for (String issuer : List.of("shop", "blog")) {
            scenario.execute("api", Commands.createGroup("before-" + issuer));
            scenario.apply(BackEndCommands.grant("api", issuer), BackEndCommands.grant("api", ""));
        }
        scenario.apply(BackEndCommands.grant("api", "shop"), BackEndCommands.grant("api", ""));
        scenario.execute("api", Commands.createGroup("last"));

        assertThat(sideOf(scenario, "before-shop")).containsExactly("ann");
        assertThat(sideOf(scenario, "before-blog")).containsExactly("cyd");
        assertThat(sideOf(scenario, "last")).containsExactly("outsider");
    }

    @ParameterizedTest
    @ValueSource(ints = {Formats.VERSION_0_4, Formats.VERSION_0_5})
    void theGroupsOfEarlierFormatsKeepTheirSide(int format, @TempDir Path directory) {
        try (Scenario old = new Scenario(directory)) {
            old.format = format;
            prepare(old);
            old.users("shop", "bob").execute("bob", Commands.createGroup("club"));
            old.execute("api", Commands.createGroup("lobby"));
            old.one(BackEndCommands.grant("api", "shop"));
            old.format = Formats.NEWEST;

            old.apply(BackEndCommands.grant("api", ""), Commands.lock("bob", "code", TTL_MS), unlockWithKey("bob"));

            assertThat(sideOf(old, "lobby")).containsExactly("ann");
            assertThat(sideOf(old, "club")).containsExactly("ann");
        }
    }

    @Test
    void aReaderThatTheBackEndAddsAgainStaysAReaderUnlessTheRequestNamesARole(Scenario scenario) {
        prepare(scenario);
        Command put = BackEndCommands.putGroup("api", "shop", "order", "ann");
        scenario.apply(BackEndCommands.grant("api", "shop"), put);
        scenario.execute("api", Commands.setRole("order", "ann", Role.ROLE_READER, false));
        Command.Builder add = put.toBuilder();
        add.getBackEndCommandBuilder()
                .setAddMembers(put.getBackEndCommand().getPutGroup().getMembers());

        for (Command again : List.of(put, add.build())) {
            scenario.apply(scenario.next("ann", Commands.leaveGroup("order")), again);
            assertThat(scenario.executeOne("ann", Commands.send("order", "x", TTL_MS)))
                    .isEqualTo(Scenario.refused(Rejection.READ_ONLY));
        }

        add.getBackEndCommandBuilder().getAddMembersBuilder().setRole(Role.ROLE_MEMBER_VALUE);
        scenario.apply(scenario.next("ann", Commands.leaveGroup("order")), add.build());
        assertThat(scenario.executeOne("ann", Commands.send("order", "x", TTL_MS)))
                .isInstanceOf(RequestResult.Sent.class);
    }

    @Test
    void aSuspendedUserCannotLeaveItsIssuerWithTheCodeOfALock(Scenario scenario) {
        prepare(scenario);
        scenario.apply(
                BackEndCommands.grant("api", "shop"),
                BackEndCommands.suspend("api", "shop", "ann", true),
                Commands.lock("ann", "code", TTL_MS));

        assertThat(scenario.apply(
                                unlockWithKey("ann"),
                                TokenCommands.register("ann", "token", Admission.ADMISSION_OPEN, Commands.hash("code")))
                        .outcomes())
                .containsOnly(new Outcome.Refused(Rejection.SUSPENDED));

        scenario.one(BackEndCommands.suspend("api", "shop", "ann", false));
        assertThat(scenario.one(unlockWithKey("ann"))).isEqualTo(new Outcome.Registered(false));
    }

    @Test
    void aSuspensionResumesWhenTheNameReturnsToItsIssuer(Scenario scenario) {
        prepare(scenario);
        scenario.apply(BackEndCommands.grant("api", "shop"), BackEndCommands.suspend("api", "shop", "ann", true));
        Command[] roundTrip = {BackEndCommands.assign("ann", "blog"), BackEndCommands.assign("ann", "shop")};

        scenario.apply(roundTrip);
        assertThat(scenario.one(BackEndCommands.open("shop", "ann")))
                .isEqualTo(new Outcome.Refused(Rejection.SUSPENDED));

        scenario.one(BackEndCommands.suspend("api", "shop", "ann", false));
        scenario.apply(roundTrip);
        assertThat(scenario.one(BackEndCommands.open("shop", "ann"))).isInstanceOf(Outcome.SessionOpened.class);
    }

    private static Command unlockWithKey(String peer) {
        return Commands.register(peer, Commands.key("new"), Admission.ADMISSION_OPEN, Commands.hash("code"));
    }
}
