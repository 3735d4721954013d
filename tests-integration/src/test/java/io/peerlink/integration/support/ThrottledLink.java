package io.peerlink.integration.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** A loopback TCP proxy. All its connections share one bandwidth limit towards the target, or one in each direction. */
public final class ThrottledLink implements AutoCloseable {
    private static final int BUFFER_BYTES = 32 * 1024;

    /** The link listens on this loopback address, on the same port as its target. */
    private static final String HOST = "127.0.0.2";

    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket listener = new ServerSocket();
    private final int targetPort;
    private final int chunkBytes;
    private final Throttle up;
    private final Optional<Throttle> down;

    /** Creates a link that limits the bandwidth towards the target, and stalls once after {@code stallAtBytes}. */
    public ThrottledLink(String target, long bytesPerSecond, long stallAtBytes, Duration stall) throws IOException {
        this(target, BUFFER_BYTES, new Throttle(bytesPerSecond, stallAtBytes, stall), Optional.empty());
    }

    /** A link of 64 kbit/s in each direction, which delivers this many bytes at a time. */
    public static ThrottledLink of64Kbit(String target, int chunkBytes) throws IOException {
        return new ThrottledLink(
                target,
                chunkBytes,
                new Throttle(8_000, 0, Duration.ZERO),
                Optional.of(new Throttle(8_000, 0, Duration.ZERO)));
    }

    private ThrottledLink(String target, int chunkBytes, Throttle up, Optional<Throttle> down) throws IOException {
        this.targetPort = Integer.parseInt(target.substring(target.lastIndexOf(':') + 1));
        this.chunkBytes = chunkBytes;
        this.up = up;
        this.down = down;
        listener.setReuseAddress(true);
        listener.setReceiveBufferSize(4 * BUFFER_BYTES);
        listener.bind(new InetSocketAddress(HOST, targetPort));
        threads.execute(this::accept);
    }

    public String address() {
        return HOST + ":" + targetPort;
    }

    public long forwardedBytes() {
        return up.forwarded();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket caller = listener.accept();
                threads.execute(() -> connect(caller));
            } catch (IOException | RejectedExecutionException e) {
                // The link was closed.
            }
        }
    }

    private void connect(Socket caller) {
        try (caller;
                Socket target = new Socket(loopback, targetPort)) {
            caller.setTcpNoDelay(true);
            target.setTcpNoDelay(true);
            threads.execute(() -> copy(target, caller, down));
            copy(caller, target, Optional.of(up));
        } catch (IOException | RejectedExecutionException e) {
            // The caller sees a closed connection.
        }
    }

    private void copy(Socket from, Socket to, Optional<Throttle> throttle) {
        byte[] buffer = new byte[chunkBytes];
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                if (throttle.isPresent()) {
                    TimeUnit.NANOSECONDS.sleep(throttle.get().reserve(count));
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException | InterruptedException e) {
            // One side or the link was closed; both sockets are closed now.
        }
    }

    private static final class Throttle {
        private final long bytesPerSecond;
        private final long stallAtBytes;
        private final Duration stall;
        private long forwarded;
        private long freeAtNanos = System.nanoTime();

        Throttle(long bytesPerSecond, long stallAtBytes, Duration stall) {
            this.bytesPerSecond = bytesPerSecond;
            this.stallAtBytes = stallAtBytes;
            this.stall = stall;
        }

        synchronized long forwarded() {
            return forwarded;
        }

        /** Returns the nanoseconds until the link has carried these bytes. */
        synchronized long reserve(int bytes) {
            long now = System.nanoTime();
            freeAtNanos = Math.max(freeAtNanos, now) + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
            if (forwarded < stallAtBytes && forwarded + bytes >= stallAtBytes) {
                freeAtNanos += stall.toNanos();
            }
            forwarded += bytes;
            return freeAtNanos - now;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
