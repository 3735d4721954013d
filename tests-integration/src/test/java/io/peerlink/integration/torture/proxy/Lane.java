package io.peerlink.integration.torture.proxy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;

/** One direction of a connection. It buffers bytes in order until they are due. */
final class Lane {
    private static final int CHUNK_BYTES = 16 * 1024;
    private static final int WAITING_BYTES_MAX = 512 * 1024;

    private final SocketChannel source;
    private final SocketChannel target;
    private final Troubles.Direction direction;
    private final Troubles troubles;
    private final ArrayDeque<Chunk> waiting = new ArrayDeque<>();
    private int waitingBytes;
    private long lastDue;
    private long holdNanos;
    private long passedBytes;
    private long lostBytes;
    /** The source has closed its side. */
    private boolean ended;
    /** Bytes from the source are discarded. */
    private boolean cut;
    /** The target has been sent the end of the stream, or never will be. */
    private boolean finished;

    /** Buffered bytes and the time at which they are due. */
    private record Chunk(ByteBuffer bytes, long due, boolean late) {}

    Lane(SocketChannel source, SocketChannel target, Troubles.Direction direction, Troubles troubles) {
        this.source = source;
        this.target = target;
        this.direction = direction;
        this.troubles = troubles;
    }

    /** Delays the first bytes by this time. */
    void holdBack(long nanos) {
        holdNanos = nanos;
    }

    boolean wantsToRead() {
        return !ended && waitingBytes < WAITING_BYTES_MAX;
    }

    /** Returns true if due bytes are waiting for space in the target's socket. */
    boolean wantsToWrite(long now) {
        Chunk next = waiting.peek();
        return next != null && next.due() - now <= 0;
    }

    /** Returns when the next delayed bytes are due, or {@code otherwise} if there are none. */
    long nextDue(long now, long otherwise) {
        Chunk next = waiting.peek();
        return next == null || next.due() - now <= 0 ? otherwise : Math.min(otherwise, next.due());
    }

    void read(long now) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(CHUNK_BYTES);
        int count = source.read(bytes);
        if (count < 0) {
            ended = true;
        } else if (cut) {
            lostBytes += count;
        } else if (count > 0) {
            long wait = troubles.delayNanos(direction) + holdNanos;
            holdNanos = 0;
            lastDue = Math.max(lastDue, now + troubles.distanceNanos() + wait);
            waiting.add(new Chunk(bytes.flip(), lastDue, wait > 0));
            waitingBytes += count;
        }
    }

    /** Writes the due bytes. Returns true if they were the first on this lane. */
    boolean write(long now) throws IOException {
        long before = passedBytes;
        while (wantsToWrite(now)) {
            Chunk chunk = waiting.element();
            int count = target.write(chunk.bytes());
            passedBytes += count;
            waitingBytes -= count;
            if (chunk.bytes().hasRemaining()) {
                break;
            }
            waiting.remove();
            if (chunk.late()) {
                troubles.passedLate();
            }
        }
        if (ended && waiting.isEmpty() && !finished) {
            finished = true;
            if (!cut) {
                target.shutdownOutput();
            }
        }
        return before == 0 && passedBytes > 0;
    }

    /** Sends the end of the stream to the target, and discards buffered and later bytes. */
    void halfClose() throws IOException {
        silence();
        finished = true;
        target.shutdownOutput();
    }

    /** Discards all further bytes, and never sends the end of the stream. */
    void silence() {
        cut = true;
        waiting.clear();
        waitingBytes = 0;
    }

    boolean isCut() {
        return cut;
    }

    boolean isFinished() {
        return finished;
    }

    /** Returns true if the lane has carried bytes and is still open. */
    boolean isAlive() {
        return passedBytes > 0 && !ended && !cut && !finished;
    }

    long passedBytes() {
        return passedBytes;
    }

    long lostBytes() {
        return lostBytes;
    }
}
