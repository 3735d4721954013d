package io.peerlink.cli.bench.support;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Repeatedly syncs one block and records the slow syncs, to distinguish disk stalls from router stalls. The block is overwritten in place,
 * so its sync never waits for the file system's journal and is a lower bound for any sync. Runs on its own thread, and keeps the latest
 * {@value #STALLS_MAX} stalls.
 */
public final class DiskWatch implements AutoCloseable {
    private static final int BLOCK_BYTES = 4_096;
    private static final long PAUSE_NANOS = 20_000_000;
    private static final long STALL_NANOS = 10_000_000;
    private static final int STALLS_MAX = 10_000;

    private final FileChannel channel;
    private final Thread thread = new Thread(this::run, "disk-watch");
    /** Guarded by itself. */
    private final ArrayDeque<Stall> stalls = new ArrayDeque<>();

    private volatile boolean closed;
    private volatile @Nullable IOException failure;

    private record Stall(long beganNanos, long endedNanos) {}

    /** Starts to probe the disk with a file in this directory. Closing deletes the file. */
    public DiskWatch(Path directory) throws IOException {
        channel = FileChannel.open(
                directory.resolve("disk.watch"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
        while (!closed) {
            long began = System.nanoTime();
            try {
                channel.write(block.clear(), 0);
                channel.force(false);
            } catch (IOException e) {
                failure = e;
                return;
            }
            recordSync(began, System.nanoTime());
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Records a sync. Both arguments are {@link System#nanoTime} values. */
    void recordSync(long beganNanos, long endedNanos) {
        if (endedNanos - beganNanos < STALL_NANOS) {
            return;
        }
        synchronized (stalls) {
            if (stalls.size() == STALLS_MAX) {
                stalls.remove();
            }
            stalls.add(new Stall(beganNanos, endedNanos));
        }
    }

    /**
     * Returns the slowest sync that ended after the given time, in milliseconds, or 0 if none took {@value #STALL_NANOS} ns.
     *
     * @param sinceNanos a {@link System#nanoTime} value
     * @throws IOException if a probe has failed
     */
    public long longestMs(long sinceNanos) throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw new IOException("cannot fsync on the routers' disk", failed);
        }
        synchronized (stalls) {
            return stalls.stream()
                            .filter(stall -> stall.endedNanos() - sinceNanos > 0)
                            .mapToLong(stall -> stall.endedNanos() - stall.beganNanos())
                            .max()
                            .orElse(0)
                    / 1_000_000;
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        channel.close();
    }
}
