package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.ClientFrame;
import org.junit.jupiter.api.Test;

/** A running client must fail with CLUSTER_CHANGED when the routers are rolled back without a new epoch. */
class ClusterHistoryTest extends ClientFixture {
    private final FakeRouter router = router("r1");

    @Test
    void failsWhenTheRouterContradictsTheNewestInboxEntry() {
        addMessages(3);
        PeerLinkClient client = connect(router);
        client.subscribe(message -> {});
        await().until(() -> cluster.cursor() == 3);

        router.refusal = frame -> frame.getSubscribe().hasLastReceived()
                ? FakeCluster.error(io.peerlink.protocol.v1.ErrorCode.CLUSTER_CHANGED, "another entry")
                : null;
        router.breakStreams();

        assertEnds(client);
        assertThat(router.frames(ClientFrame.KindCase.SUBSCRIBE)).hasSize(2);
    }

    @Test
    void failsWhenARoutersTermDecreases() {
        router.leads(5);
        PeerLinkClient client = connect(router);

        router.leads(4);
        router.breakStreams();

        assertEnds(client);
    }

    private static void assertEnds(PeerLinkClient client) {
        await().until(() -> client.state() == ConnectionState.REFUSED);
        assertThat(errorOf(client.sendAsync(text("x")))).isEqualTo(ErrorCode.CLUSTER_CHANGED);
    }
}
