package io.peerlink.cli.bench.support;

import com.google.protobuf.ByteString;
import io.peerlink.net.LocalPorts;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Forwards TCP connections to a loopback port, and delays the bytes of each direction by half a round trip.
 *
 * <p>It refuses connections while its target does, because followers detect a dead leader that way. It does not delay the TCP handshake,
 * and it loses no packets.
 */
final class DelayedLink implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;
    /** Bounds each direction of a connection to 32 MiB. */
    private static final int CHUNKS_MAX = 512;

    private static final long PROBE_MS = 20;

    private final InetSocketAddress address =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), LocalPorts.reserve());
    private final InetSocketAddress target;
    private final long delayNanos;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "delayed-link");
        thread.setDaemon(true);
        return thread;
    });
    private volatile @Nullable ServerSocket listener;

    /** An empty chunk is the end of the stream. */
    private record Chunk(ByteString bytes, long dueNanos) {}

    DelayedLink(int targetPort, Duration roundTrip) {
        this.target = new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort);
        this.delayNanos = roundTrip.toNanos() / 2;
        threads.execute(this::listen);
    }

    int port() {
        return address.getPort();
    }

    private void listen() {
        try {
            while (!threads.isShutdown()) {
                if (isTargetUp()) {
                    accept();
                }
                TimeUnit.MILLISECONDS.sleep(PROBE_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void accept() {
        try (ServerSocket server = new ServerSocket()) {
            listener = server;
            server.setReuseAddress(true);
            server.bind(address);
            while (!threads.isShutdown()) {
                forward(server.accept());
            }
        } catch (IOException | RejectedExecutionException e) {
            // The target is down, or the link is closed.
        }
    }

    private void forward(Socket caller) throws IOException {
        Socket callee = new Socket();
        sockets.add(caller);
        sockets.add(callee);
        try {
            callee.connect(target);
            caller.setTcpNoDelay(true);
            callee.setTcpNoDelay(true);
            copy(caller, callee);
            copy(callee, caller);
        } catch (IOException | RejectedExecutionException e) {
            end(caller, callee);
            throw e;
        }
    }

    private void copy(Socket from, Socket to) {
        BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(CHUNKS_MAX);
        threads.execute(() -> read(from, chunks));
        threads.execute(() -> write(chunks, from, to));
    }

    private void read(Socket from, BlockingQueue<Chunk> chunks) {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            for (int count = 1; count > 0; ) {
                count = read(from, buffer);
                chunks.put(new Chunk(ByteString.copyFrom(buffer, 0, count), System.nanoTime() + delayNanos));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns 0 if the connection has ended. */
    private static int read(Socket from, byte[] buffer) {
        try {
            return Math.max(0, from.getInputStream().read(buffer));
        } catch (IOException e) {
            return 0;
        }
    }

    private void write(BlockingQueue<Chunk> chunks, Socket from, Socket to) {
        try {
            for (Chunk chunk = next(chunks); !chunk.bytes().isEmpty(); chunk = next(chunks)) {
                try {
                    chunk.bytes().writeTo(to.getOutputStream());
                } catch (IOException e) {
                    // The reader now ends the stream, and this loop discards what it has queued.
                    closeQuietly(from);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!isTargetUp()) {
            closeQuietly(listener);
        }
        end(from, to);
    }

    private static Chunk next(BlockingQueue<Chunk> chunks) throws InterruptedException {
        Chunk chunk = chunks.take();
        // Thread.sleep rounds to whole milliseconds.
        for (long early; (early = chunk.dueNanos() - System.nanoTime()) > 0; ) {
            LockSupport.parkNanos(early);
        }
        return chunk;
    }

    private boolean isTargetUp() {
        try (Socket probe = new Socket(target.getAddress(), target.getPort())) {
            return probe.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private void end(Socket... ended) {
        for (Socket socket : ended) {
            closeQuietly(socket);
            sockets.remove(socket);
        }
    }

    private static void closeQuietly(@Nullable Closeable socket) {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            // The socket is unusable either way.
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        closeQuietly(listener);
        end(sockets.toArray(Socket[]::new));
        LocalPorts.release(port());
    }
}
