package io.peerlink.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.session.Platform;
import io.peerlink.protocol.v1.ClientFrame;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that the client recovers from a single OutOfMemoryError. */
class FaultTest extends ClientFixture {
    private final FakeRouter router = router("r1");
    private volatile String failing = "";

    /** Returns a client whose clock throws OutOfMemoryError once, when called from the method named in {@code failing}. */
    private PeerLinkClient client() {
        Platform system = Platform.system(RouterTrust.plainText(), true);
        return builder(router)
                .requestTimeout(Duration.ofSeconds(2))
                .build(new Platform(
                        this::nanoTime, system.wallClock(), system.threads(), system.channels(), system.chance()));
    }

    private long nanoTime() {
        String method = failing;
        if (!method.isEmpty()
                && StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getMethodName().equals(method)))) {
            failing = "";
            throw new OutOfMemoryError("on purpose");
        }
        return System.nanoTime();
    }

    @Test
    void timeoutsStillFireAfterAFailedTick() {
        try (PeerLinkClient client = client().connect()) {
            failing = "tick";
            await().until(() -> failing.isEmpty());
            router.mute = true;

            assertThat(errorOf(client.sendAsync(text("x")))).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
        }
    }

    @Test
    void searchesAgainAfterAnAttachThatFailed() {
        failing = "onAttached";
        try (PeerLinkClient client = client().connect()) {
            assertThat(failing).isEmpty();
            assertThat(router.frames(ClientFrame.KindCase.ATTACH)).hasSize(2);
            assertThat(client.state()).isEqualTo(ConnectionState.ATTACHED);
        }
    }
}
