package io.peerlink.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EndpointSelectorTest {
    private final EndpointSelector endpoints = new EndpointSelector(List.of("a:1", "b:1", "c:1"), address -> true);

    @Test
    void triesTheLostLeaderAndOneOtherRouterFirst() {
        assertThat(endpoints.first("b:1", 0)).containsExactly("b:1", "a:1");
        assertThat(endpoints.first("b:1", 0.99)).containsExactly("b:1", "c:1");
        assertThat(endpoints.first("b:1", 1)).hasSize(2);
    }

    @Test
    void triesOnlyTheHintedLeaderFirst() {
        endpoints.hint("c:1");

        assertThat(endpoints.first("b:1", 0)).containsExactly("c:1");
    }

    @Test
    void hasNoPreferenceWithoutAHintOrALostLeader() {
        assertThat(endpoints.first("", 0)).isEmpty();
        assertThat(endpoints.first("elsewhere:1", 0)).isEmpty();
        assertThat(new EndpointSelector(List.of("a:1"), address -> true).first("a:1", 0))
                .isEmpty();
    }
}
