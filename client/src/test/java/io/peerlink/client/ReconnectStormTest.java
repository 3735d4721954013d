package io.peerlink.client;

import static io.peerlink.protocol.v1.ClientFrame.KindCase.ATTACH;
import static io.peerlink.protocol.v1.ClientFrame.KindCase.HELLO;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.session.Platform;
import io.peerlink.protocol.v1.ClientFrame;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A client must not repeat a handshake that is merely slow, because each repetition slows the other clients' handshakes. */
class ReconnectStormTest extends ClientFixture {
    private final AtomicLong nanos = new AtomicLong();

    /** Each round of the search draws one random number. */
    private final AtomicInteger rounds = new AtomicInteger();

    @Test
    void timeInWhichTheClientWasStalledDoesNotCountAgainstTheRouter() {
        FakeRouter router = busyRouter("r1");
        PeerLinkClient client = search(router);
        await().until(() -> count(router, ATTACH) == 1);

        advance(60_000);
        awaitRound();
        router.decide();

        await().until(() -> client.attachment().isPresent());
        assertThat(count(router, HELLO)).isEqualTo(1);
    }

    @Test
    void doesNotAttachTwiceToARouterThatAFollowerRelaysTo() {
        FakeRouter direct = busyRouter("r1");
        FakeRouter relayed = busyRouter("r1");
        search(direct, relayed);
        await().until(() -> count(direct, ATTACH) + count(relayed, ATTACH) == 1
                && count(direct, HELLO) + count(relayed, HELLO) == 2);

        for (int step = 0; step < 4; step++) {
            advance(8);
            awaitRound();
        }

        assertThat(count(direct, ATTACH) + count(relayed, ATTACH)).isEqualTo(1);
    }

    /** Starts a client on the test's clock. It considers an Attach slow after 10 ms. */
    private PeerLinkClient search(FakeRouter... routers) {
        Platform system = Platform.system(RouterTrust.plainText(), true);
        return closeAfterTest(builder(routers)
                .ackTimeout(Duration.ofMillis(20))
                .build(new Platform(nanos::get, system.wallClock(), system.threads(), system.channels(), () -> {
                    rounds.incrementAndGet();
                    return 0;
                })));
    }

    /** Waits until a whole round of the search has seen the current time. */
    private void awaitRound() {
        int before = rounds.get();
        await().until(() -> rounds.get() >= before + 3);
    }

    /** Returns a router that sends its Challenge, but does not respond to the Attach. */
    private FakeRouter busyRouter(String id) {
        FakeRouter router = router(id);
        router.undecided = true;
        return router;
    }

    private void advance(long millis) {
        nanos.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    private static int count(FakeRouter router, ClientFrame.KindCase kind) {
        return router.frames(kind).size();
    }
}
