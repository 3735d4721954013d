package io.peerlink.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class LocalPortsTest {
    @Test
    void aPortIsReservedUntilItIsReleased() {
        int port = LocalPorts.reserve();

        assertThat(reservePreferring(port)).isNotEqualTo(port);
        LocalPorts.release(port);
        assertThat(reservePreferring(port)).isEqualTo(port);
    }

    @Test
    void aPortWithAListenerIsNotFree() throws IOException {
        try (ServerSocket listener = new ServerSocket(LocalPorts.reserve(), 1, InetAddress.getLoopbackAddress())) {
            int port = listener.getLocalPort();
            LocalPorts.release(port);

            assertThat(reservePreferring(port)).isNotEqualTo(port);
        }
    }

    /** Declares every other port ephemeral. */
    private static int reservePreferring(int preferred) {
        int port = LocalPorts.reserve(candidate -> candidate != preferred);
        LocalPorts.release(port);
        return port;
    }
}
