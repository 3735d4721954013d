package io.peerlink.server.edge.relay;

import io.peerlink.relay.v1.Envelope;
import io.peerlink.relay.v1.Open;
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
 * Serves the calls that other routers relay to this one.
 *
 * <p>It verifies credentials as for a direct client, but trusts the relaying router for the client's address, channel binding and operator
 * challenge. It is reachable only through tunnels. It has its own threads, because the network threads of the Raft port must stay free for
 * Raft.
 */
public final class RelayEndpoint implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(RelayEndpoint.class);

    /** A router of version 0.8.0 tries to relay sessions until it has applied a format raise. It would ignore an error message. */
    private static final String SESSION_METHOD = "peerlink.v1.Router/Session";

    private final String clusterId;
    private final LeaderGate leadership;
    private final LocalApi local;
    private final List<ExecutorService> threads = IntStream.range(
                    0, Runtime.getRuntime().availableProcessors())
            .mapToObj(number -> thread("relay-" + number))
            .toList();
    private final AtomicInteger next = new AtomicInteger();

    public RelayEndpoint(String clusterId, LeaderGate leadership, LocalApi local) {
        this.clusterId = clusterId;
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
        private @Nullable ServedCall served;

        private Inbound(Tunnel tunnel, Executor thread) {
            this.tunnel = tunnel;
            this.thread = thread;
        }

        @Override
        public void onMessage(byte[] message) {
            post(() -> {
                Envelope envelope = Envelopes.parse(message);
                if (served == null) {
                    open(envelope.getOpen());
                } else {
                    served.onEnvelope(envelope);
                }
            });
        }

        private void open(Open open) {
            if (!open.getClusterId().equals(clusterId)) {
                throw new IllegalArgumentException("the relaying router belongs to another cluster");
            }
            if (open.getMethod().equals(SESSION_METHOD)) {
                tunnel.abort();
            } else {
                served = new ServedCall(leadership, local, tunnel, open).start(open);
            }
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
