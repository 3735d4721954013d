package io.peerlink.client;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests connection sharing between the clients of one process. There is one connection per network thread. */
class SharingTest extends ClientFixture {
    private final int threads = Runtime.getRuntime().availableProcessors();
    private final FakeRouter router = router("r1");

    @Test
    void clientsShareConnectionsUnlessConfiguredOtherwise() {
        connectSome("shares", 3 * threads);
        assertThat(router.connections).hasSize(threads);

        start(named("alone1").ownConnection(true)).connect();
        start(named("alone2").ownConnection(true)).connect();
        assertThat(router.connections).hasSize(threads + 2);
    }

    @Test
    void silentConnectionGetsNoNewSessionsButKeepsExistingOnes() {
        List<PeerLinkClient> patient = connectSome("patient", threads);
        PeerLinkClient hasty = start(named("hasty").ackTimeout(Duration.ofMillis(400)));
        hasty.connect();
        assertThat(router.connections).hasSize(threads);

        router.frozen = true;
        CompletableFuture<SendReceipt> sent = hasty.sendAsync(text("x"));
        await().until(() -> router.connections.size() > threads);
        router.frozen = false;

        assertThat(sent).succeedsWithin(PATIENCE);
        assertThat(patient).allMatch(client -> client.state() == ConnectionState.ATTACHED);
    }

    @Test
    void allClientsReconnectWhenTheirConnectionBreaks() {
        List<PeerLinkClient> all = connectSome("breaks", 3 * threads);
        router.breakStreams();
        all.forEach(client -> assertThat(client.sendAsync(text("x"))).succeedsWithin(PATIENCE));
        assertThat(router.connections)
                .as("the clients share their new connections too")
                .hasSizeBetween(2, 3 * threads);
    }

    @Test
    void limitsTheConcurrentQueriesOfOneClient() {
        PeerLinkClient curious = start(named("curious")).connect();
        router.frozen = true;
        List<CompletableFuture<List<String>>> answers =
                IntStream.range(0, 40).mapToObj(i -> curious.groups()).toList();
        await().during(Duration.ofMillis(200)).until(() -> router.queryTokens.size() == 16);

        router.frozen = false;
        router.breakStreams();
        answers.forEach(answer -> assertThat(answer).succeedsWithin(PATIENCE));
    }

    private List<PeerLinkClient> connectSome(String name, int clients) {
        return IntStream.range(0, clients)
                .mapToObj(i -> start(named(name + i)).connect())
                .toList();
    }

    private ClientBuilder named(String name) {
        return builder(router).identity(Identity.generate(name));
    }
}
