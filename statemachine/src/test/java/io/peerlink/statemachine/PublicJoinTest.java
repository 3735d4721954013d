package io.peerlink.statemachine;

import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.log.v1.JoinGroup;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the joins of a user whose scopes permit it only to accept invitations. */
@ExtendWith(ScenarioExtension.class)
final class PublicJoinTest {
    private final Scenario scenario;

    PublicJoinTest(Scenario scenario) {
        this.scenario = scenario.users("shop", "ann").users("club", "bob").peers("api");
        scenario.apply(
                BackEndCommands.grant("api", "shop"),
                RoomCommands.putChannel("api", "shop", "news"),
                BackEndCommands.putGroup("api", "shop", "staff"));
        scenario.execute(
                "api",
                Commands.createGroup("own"),
                Commands.changeGroup(Commands.change("news", "")
                        .setUpdate(ChangeGroup.Update.newBuilder().setPrivate(false))));
    }

    private RequestResult join(String user, String group) {
        return scenario.executeOne(
                user,
                Request.newBuilder()
                        .setJoinGroup(JoinGroup.newBuilder().setGroup(group).setNeedsInvitation(true))
                        .build());
    }

    @Test
    void issuerCanOpenOnlyItsOwnPublicManagedGroups() {
        assertThat(join("ann", "news")).isEqualTo(refused(Rejection.INVITATION_NEEDED));

        scenario.issuers = Stream.of("shop", "club")
                .map(issuer -> IssuerRules.newBuilder()
                        .setIssuer(issuer)
                        .setJoinsPublicGroups(true)
                        .build())
                .toList();

        assertThat(join("ann", "news")).isInstanceOf(RequestResult.Done.class);
        assertThat(List.of(join("ann", "staff"), join("ann", "own"), join("ann", "unused"), join("bob", "news")))
                .containsOnly(refused(Rejection.INVITATION_NEEDED));
        scenario.execute("api", Commands.remove("news", "ann", true));
        assertThat(join("ann", "news")).isEqualTo(refused(Rejection.BANNED));
    }
}
