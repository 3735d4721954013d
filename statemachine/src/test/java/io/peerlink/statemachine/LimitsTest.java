package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.advance;
import static io.peerlink.statemachine.Commands.send;
import static io.peerlink.statemachine.Scenario.TTL_MS;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the limits that the leader writes into requests. */
@ExtendWith(ScenarioExtension.class)
final class LimitsTest {
    private final Scenario scenario;

    LimitsTest(Scenario scenario) {
        this.scenario = scenario.peers("alice", "bob", "carol");
    }

    @Test
    void fullInboxRejectsMessagesUntilConfirmed() {
        assertThat(sent(scenario.execute("alice", limited("a", 2), limited("b", 2), limited("c", 2))))
                .containsExactly(true, true, false);
        assertThat(scenario.executeOne("carol", limited("d", 2))).isEqualTo(refused(Rejection.INBOX_FULL));
        assertThat(scenario.executeOne("alice", send("bob", "e", TTL_MS)))
                .as("0 is no limit")
                .isInstanceOf(RequestResult.Sent.class);

        scenario.one(advance("bob", 2));

        assertThat(scenario.executeOne("alice", limited("f", 2))).isInstanceOf(RequestResult.Sent.class);
        assertThat(scenario.bodies("bob")).containsExactly("e", "f");
    }

    @Test
    void inboxAtItsByteLimitRejectsMessagesUntilConfirmed() {
        Request tenBytes = send("bob", "0123456789", TTL_MS);
        Request limited = Commands.limited(tenBytes, 0, 30);
        scenario.execute("alice", tenBytes, tenBytes, tenBytes);
        assertThat(scenario.view().inboxState("bob").orElseThrow().waitingBytes())
                .isEqualTo(30);
        assertThat(scenario.executeOne("alice", limited)).isEqualTo(refused(Rejection.INBOX_BYTES_FULL));

        scenario.one(advance("bob", 1));

        assertThat(scenario.view().inboxState("bob").orElseThrow().waitingBytes())
                .isEqualTo(20);
        assertThat(scenario.executeOne("alice", limited)).isInstanceOf(RequestResult.Sent.class);
        scenario.confirmAll("bob");
        assertThat(scenario.view().inboxState("bob").orElseThrow().waitingBytes())
                .isZero();
    }

    @Test
    void inboxLimitDoesNotApplyToGroupMessages() {
        scenario.execute("alice", Commands.createGroup("team"));
        scenario.execute("bob", Commands.joinGroup("team"));
        Request toTeam = limitedTo("team", "x", 1);
        assertThat(sent(scenario.execute("alice", toTeam, toTeam))).containsExactly(true, true);
    }

    @Test
    void enforcesTheMembershipLimitPerPeer() {
        assertThat(scenario.executeOne("alice", create("one", 2))).isInstanceOf(RequestResult.Done.class);
        assertThat(scenario.executeOne("alice", create("two", 2))).isInstanceOf(RequestResult.Done.class);
        assertThat(scenario.executeOne("alice", create("three", 2))).isEqualTo(refused(Rejection.TOO_MANY_GROUPS));
        scenario.executeOne("bob", create("three", 0));
        assertThat(scenario.executeOne("alice", join("three", 2, 0))).isEqualTo(refused(Rejection.TOO_MANY_GROUPS));

        scenario.executeOne("alice", Commands.delete("one"));

        assertThat(scenario.executeOne("alice", join("three", 2, 0))).isInstanceOf(RequestResult.Done.class);
        assertThat(scenario.executeOne("alice", Commands.createGroup("four")))
                .as("0 is no limit")
                .isInstanceOf(RequestResult.Done.class);
    }

    @Test
    void enforcesTheMemberLimitPerGroup() {
        scenario.executeOne("alice", create("team", 0));
        assertThat(scenario.executeOne("bob", join("team", 0, 2))).isInstanceOf(RequestResult.Done.class);
        assertThat(scenario.executeOne("carol", join("team", 0, 2))).isEqualTo(refused(Rejection.GROUP_FULL));

        scenario.executeOne("bob", Commands.leaveGroup("team"));

        assertThat(scenario.executeOne("carol", join("team", 0, 2))).isInstanceOf(RequestResult.Done.class);
    }

    private static List<Boolean> sent(List<RequestResult> results) {
        return results.stream().map(RequestResult.Sent.class::isInstance).toList();
    }

    private static Request limited(String body, long inboxMax) {
        return limitedTo("bob", body, inboxMax);
    }

    private static Request limitedTo(String to, String body, long inboxMax) {
        return Commands.limited(send(to, body, TTL_MS), inboxMax, 0);
    }

    private static Request create(String group, int membershipsMax) {
        Request.Builder request = Commands.createGroup(group).toBuilder();
        request.getCreateGroupBuilder().setMembershipsMax(membershipsMax);
        return request.build();
    }

    private static Request join(String group, int membershipsMax, int membersMax) {
        Request.Builder request = Commands.joinGroup(group).toBuilder();
        request.getJoinGroupBuilder().setMembershipsMax(membershipsMax).setMembersMax(membersMax);
        return request.build();
    }

    @Test
    void alternatingSendsToLargeGroupsHitTheFanOutLimit() {
        int members = 500;
        scenario.execute("alice", Commands.createGroup("all"), Commands.createGroup("news"));
        for (int i = 0; i < members; i++) {
            scenario.peers("m" + i).execute("m" + i, Commands.joinGroup("all"), Commands.joinGroup("news"));
        }
        Request[] burst = new Request[1_200];
        Arrays.setAll(burst, i -> send(i % 2 == 0 ? "all" : "news", "x", TTL_MS));

        List<RequestResult> results = scenario.execute("alice", burst);

        assertThat(results.subList(0, 1_000)).allMatch(RequestResult.Sent.class::isInstance);
        assertThat(results.subList(1_000, 1_200)).containsOnly(refused(Rejection.FANOUT_LIMITED));
        assertThat(scenario.executeOne("alice", send("all", "later", TTL_MS))).isInstanceOf(RequestResult.Sent.class);
    }
}
