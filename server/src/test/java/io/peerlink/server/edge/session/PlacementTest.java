package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.Hello;
import java.util.List;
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
        placement.update(own, List.of(others, others));
        Hello hello = Hello.newBuilder()
                .setLostLeader(lost)
                .setRelayAtOnce(onlyAddress)
                .build();

        assertThat(placement.delays(hello, leading, "self")).as(rule).isEqualTo(delayed);
    }
}
