package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.Hello;
import io.peerlink.relay.v1.LinkStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlacementTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            few sessions go to the leader,              200,  0,    true,  '',    false, false
            few sessions avoid a follower,              0,    100,  false, '',    false, true
            a crowd uses a follower near the mean,      1100, 1000, false, '',    false, false
            a crowd avoids a full leader,               1200, 1000, true,  '',    false, true
            the only address is never delayed,          1200, 1000, false, '',    true,  false
            a displaced client is never delayed,        1200, 1000, false, other, false, false
            a drained client does not return at once,   1200, 1000, false, self,  false, true
            """)
    void delaysTheChallenge(
            String rule, int own, int others, boolean leading, String lost, boolean onlyAddress, boolean delayed) {
        Placement placement = new Placement();
        placement.update(Statuses.voter(own), List.of(Statuses.voter(others), Statuses.voter(others)));
        Hello hello = Hello.newBuilder()
                .setLostLeader(lost)
                .setRelayAtOnce(onlyAddress)
                .build();

        assertThat(placement.delays(hello, leading, "self")).as(rule).isEqualTo(delayed);
    }

    @Test
    void aVoterRedirectsToEachAcceptingListenerInTurn() {
        Placement placement = new Placement();
        LinkStatus stopping =
                Statuses.listener("c", 0).toBuilder().clearAcceptsSessions().build();
        List<LinkStatus> others = List.of(Statuses.listener("a", 0), Statuses.listener("b", 0), stopping);
        placement.update(Statuses.leaderPreferringListeners(), others);
        assertThat(Stream.generate(placement::nextListener).limit(3).flatMap(Optional::stream))
                .containsExactly("a", "b", "a");

        placement.update(Statuses.leaderPreferringListeners(), List.of(stopping));
        assertThat(placement.nextListener()).isEmpty();
        placement.update(Statuses.voter(0), others);
        assertThat(placement.nextListener()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, false", "1000, 1000, false", "1300, 1000, true"})
    void aListenerComparesItselfOnlyWithRoutersThatTakeSessions(int own, int other, boolean delayed) {
        Placement placement = new Placement();
        placement.update(
                Statuses.listener("self", own),
                List.of(Statuses.leaderPreferringListeners(), Statuses.listener("b", other)));
        assertThat(placement.delays(Hello.getDefaultInstance(), false, "self")).isEqualTo(delayed);
    }

    @Test
    void aVoterDoesNotRedirectToAListenerWhoseDiskIsLow() {
        Placement placement = new Placement();
        LinkStatus low = Statuses.listener("a", 0).toBuilder().setDiskLow(true).build();

        placement.update(Statuses.leaderPreferringListeners(), List.of(low));

        assertThat(placement.nextListener()).isEmpty();
    }

    @Test
    void aFullLeaderLetsAFollowerChallengeFirst() {
        LinkStatus full = Statuses.withRoom(
                Statuses.voter(20).toBuilder().setLeadingTerm(1).build(), 0);
        Hello displaced = Hello.newBuilder().setLostLeader("other").build();
        Placement leader = new Placement();
        Placement follower = new Placement();

        leader.update(full, List.of(Statuses.voter(0)));
        follower.update(Statuses.voter(0), List.of(full, Statuses.voter(0)));

        assertThat(leader.delays(displaced, true, "self")).isTrue();
        assertThat(follower.delays(Hello.getDefaultInstance(), false, "self")).isFalse();
    }
}
