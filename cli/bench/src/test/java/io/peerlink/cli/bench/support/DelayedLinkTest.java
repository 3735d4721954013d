package io.peerlink.cli.bench.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class DelayedLinkTest {
    private static final Duration ROUND_TRIP = Duration.ofMillis(40);
    private final InetAddress loopback = InetAddress.getLoopbackAddress();

    @Test
    @SuppressWarnings("try") // the test closes the target early
    void delaysBothDirectionsAndRefusesConnectionsWhenItsTargetIsGone() throws IOException {
        ServerSocket target = new ServerSocket(0, 50, loopback);
        try (target;
                DelayedLink link = new DelayedLink(target.getLocalPort(), ROUND_TRIP);
                Socket caller = await().pollInterval(Duration.ofMillis(5))
                        .ignoreException(ConnectException.class)
                        .until(() -> new Socket(loopback, link.port()), Objects::nonNull);
                Socket probe = target.accept();
                Socket callee = target.accept()) {
            assertThat(probe.getInputStream().read()).isEqualTo(-1);
            long start = System.nanoTime();
            caller.getOutputStream().write(7);
            callee.getOutputStream().write(callee.getInputStream().read() + 1);
            assertThat(caller.getInputStream().read()).isEqualTo(8);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(ROUND_TRIP);

            target.close();
            callee.shutdownOutput();
            assertThat(caller.getInputStream().read()).isEqualTo(-1);
            await().pollInterval(Duration.ofMillis(5))
                    .untilAsserted(() -> assertThatThrownBy(() -> new Socket(loopback, link.port()).close())
                            .isInstanceOf(ConnectException.class));
        }
    }
}
