package io.peerlink.server.edge;

import static io.peerlink.server.edge.limits.AcceptPacer.STEP_CONNECTIONS;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.raft.LinearizableReads;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Clients that connect to a port one after another and send nothing. */
public final class SilentCrowd {
    private final BlockingQueue<Boolean> stillAccepting = new LinkedBlockingQueue<>();

    /** Returns a context with the default limits. */
    public static AdapterContext context() {
        ServerConfig config = ConfigLoader.load(Optional.empty(), Map.of());
        return new AdapterContext(
                config,
                System::currentTimeMillis,
                ClientLimits.of(config, ignoring(LinearizableReads.class)),
                ignoring(EdgeObserver.class));
    }

    private static <T> T ignoring(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> null));
    }

    /** The port calls this after it has handed over a connection. */
    public void accepted(boolean accepting) {
        stillAccepting.add(accepting);
    }

    /** Asserts that the port pauses after each step, and nevertheless accepts everybody. */
    public void assertPaced(SocketAddress port) throws IOException, InterruptedException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int number = 1; number <= 2 * STEP_CONNECTIONS + 1; number++) {
                Socket socket = new Socket();
                sockets.add(socket);
                socket.connect(port);
                assertThat(stillAccepting.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                        .as("accepting after connection %d", number)
                        .isEqualTo(number % STEP_CONNECTIONS != 0);
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
