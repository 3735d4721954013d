package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/** Starts a proxy that listens on loopback. */
public final class ProxyProcess {
    private ProxyProcess() {}

    /** Returns once the proxy accepts connections on all ports. Fails with the proxy's output if it exits. */
    public static Process start(Path log, Collection<Integer> ports, String program, String... arguments)
            throws IOException {
        Tools.require(program);
        ProcessBuilder builder = new ProcessBuilder(arguments);
        builder.command().add(0, Tools.find(program).orElseThrow().toString());
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        await().atMost(PATIENCE)
                .until(() -> !process.isAlive() || ports.stream().allMatch(ProxyProcess::accepts));
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return process;
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
