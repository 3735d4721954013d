package io.peerlink.statemachine;

import static io.peerlink.statemachine.RoomCommands.asUser;
import static io.peerlink.statemachine.RoomCommands.post;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.IssuerRules;
import io.peerlink.state.v1.UserRole;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Gus is a guest, who shares the channel "project" with ann. Bob owns the public channel "general". The issuer is not isolated. */
@ExtendWith(ScenarioExtension.class)
final class GuestTest {
    private final Scenario scenario;

    GuestTest(Scenario scenario) {
        this.scenario = scenario.users("club", "ann", "bob", "gus").peers("api");
        scenario.issuers = List.of(IssuerRules.newBuilder()
                .setIssuer("club")
                .setJoinsPublicGroups(true)
                .setManagesRooms(true)
                .build());
        scenario.apply(
                BackEndCommands.grant("api", "club"),
                RoomCommands.putChannel("api", "club", "project", "ann", "gus"),
                BackEndCommands.setRole("api", "club", "gus", UserRole.USER_GUEST));
        scenario.execute("bob", asUser(RoomCommands.createChannel("general")), post("general"));
    }

    private List<String> seenBy(String viewer) {
        return Stream.of("ann", "api", "bob", "gus")
                .filter(peer -> !scenario.view().isolation(Set.of()).hidesPeer(peer, viewer))
                .toList();
    }

    @Test
    void guestNeitherFindsNorJoinsAPublicChannel() {
        assertThat(scenario.executeOne("gus", Commands.joinGroup("general")))
                .isEqualTo(refused(Rejection.UNKNOWN_NAME));
        assertThat(scenario.view()
                        .groups()
                        .publicGroups("gus", Set.of(), "", 10)
                        .groups())
                .isEmpty();
        assertThat(scenario.view().seenBy("gus", Set.of()).members("general", "", 10))
                .isEmpty();

        scenario.execute("bob", Commands.invite("general", "gus"));
        assertThat(seenBy("gus")).contains("bob");
        assertThat(scenario.executeOne("gus", Commands.joinGroup("general"))).isInstanceOf(RequestResult.Done.class);
        scenario.execute("gus", Commands.leaveGroup("general"));
        assertThat(scenario.executeOne("gus", Commands.joinGroup("general")))
                .isEqualTo(refused(Rejection.UNKNOWN_NAME));
    }

    @Test
    void guestCreatesNothing() {
        assertThat(scenario.execute("gus", asUser(RoomCommands.createChannel("mine")), Commands.createGroup("mine")))
                .containsOnly(refused(Rejection.GUEST_CANNOT_CREATE));
    }

    @Test
    void guestReachesThePeersOfItsRoomsAndThoseThatWroteToIt() {
        assertThat(seenBy("gus")).containsExactly("ann", "api", "gus");
        assertThat(seenBy("bob")).contains("gus");
        assertThat(scenario.executeOne("gus", post("ann"))).isInstanceOf(RequestResult.Sent.class);
        assertThat(scenario.executeOne("gus", post("bob"))).isEqualTo(refused(Rejection.UNKNOWN_NAME));

        scenario.execute("bob", post("gus"));

        assertThat(scenario.executeOne("gus", post("bob"))).isInstanceOf(RequestResult.Sent.class);
    }

    @Test
    void guestStillSeesWhoWroteItsHistory() {
        scenario.execute("ann", post("project"), Commands.leaveGroup("project"));

        assertThat(seenBy("gus")).contains("ann");
    }

    @Test
    void roleOutlastsASuspensionAndEndsOnlyWithAPromotion() {
        scenario.apply(
                BackEndCommands.suspend("api", "club", "gus", true),
                BackEndCommands.suspend("api", "club", "gus", false));
        assertThat(seenBy("gus")).doesNotContain("bob");

        scenario.apply(BackEndCommands.setRole("api", "club", "gus", UserRole.USER_MEMBER));

        assertThat(scenario.executeOne("gus", Commands.joinGroup("general"))).isInstanceOf(RequestResult.Done.class);
    }
}
