package io.peerlink.server.edge.relay;

import io.peerlink.relay.v1.Envelope;
import io.peerlink.relay.v1.Open;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the sessions and calls that other routers relay to this one.
 *
 * <p>It verifies credentials as for a direct client, but trusts the relaying router for the client's address, channel binding and operator
 * challenge. It is reachable only through tunnels. It has its own threads, because the network threads of the Raft port must stay free for
 * Raft.
 */
public final class RelayEndpoint implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(RelayEndpoint.class);

    private final AdapterContext edge;
    private final LeaderGate leadership;
    private final LocalApi local;
    private final Sessions sessions;
    private final List<ExecutorService> threads = IntStream.range(
                    0, Runtime.getRuntime().availableProcessors())
            .mapToObj(number -> thread("relay-" + number))
            .toList();
    private final AtomicInteger next = new AtomicInteger();

    /** Serves relayed sessions. */
    public interface Sessions {
        Served serve(Tunnel tunnel, Executor thread, Open open);
    }

    public RelayEndpoint(AdapterContext edge, LeaderGate leadership, LocalApi local, Sessions sessions) {
        this.sessions = sessions;
        this.edge = edge;
        this.leadership = leadership;
        this.local = local;
    }

    /** Starts on first use. The relaying routers' credit windows and call budgets bound its queue. */
    private static ExecutorService thread(String name) {
        ThreadFactory factory = task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
        return new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                factory,
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Returns the listener for a new tunnel. */
    public Tunnel.Listener accept(Tunnel tunnel) {
        return new Inbound(tunnel, threads.get(Math.floorMod(next.getAndIncrement(), threads.size())));
    }

    @Override
    public void close() {
        threads.forEach(ExecutorService::shutdown);
    }

    private final class Inbound implements Tunnel.Listener {
        private final Tunnel tunnel;
        private final Executor thread;
        private @Nullable Served served;

        private Inbound(Tunnel tunnel, Executor thread) {
            this.tunnel = tunnel;
            this.thread = thread;
        }

        @Override
        public void onMessage(byte[] message) {
            post(() -> {
                Envelope envelope = Envelopes.parse(message);
                if (served == null) {
                    served = open(envelope.getOpen());
                } else {
                    served.onEnvelope(envelope);
                }
            });
        }

        private Served open(Open open) {
            if (!open.getClusterId().equals(edge.config().clusterId())) {
                throw new IllegalArgumentException("the relaying router belongs to another cluster");
            }
            return open.getMethod().equals(Envelopes.SESSION_METHOD)
                    ? sessions.serve(tunnel, thread, open)
                    : new ServedCall(leadership, local, tunnel, open).start(open);
        }

        @Override
        public void onFinish() {
            post(() -> {
                if (served == null) {
                    tunnel.finish();
                } else {
                    served.onFinish();
                }
            });
        }

        @Override
        public void onEnd(Tunnel.End end) {
            post(() -> {
                if (served != null) {
                    served.onEnd();
                }
            });
        }

        private void post(Runnable task) {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOGGER.warn("failed to serve a relayed stream", e);
                    tunnel.abort();
                }
            });
        }
    }
}
