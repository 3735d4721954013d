package io.peerlink.cli.bench.load;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * The header of a benchmark body: its number and its scheduled send time.
 *
 * @param number increases with each message of a sender
 * @param dueNanos a {@link System#nanoTime} value, which is comparable because sender and receiver share a process
 */
record LoadBody(long number, long dueNanos) {
    /** The minimum body size. */
    static final int BYTES = 2 * Long.BYTES;

    /** Longer than LZ4's window, so that the routers cannot compress consecutive bodies. */
    private static final byte[] PADDING = new byte[256 << 10];

    static {
        new SplittableRandom(1).nextBytes(PADDING);
    }

    byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        for (int filled = 0; filled < size; ) {
            int from = Math.floorMod(number * size + filled, PADDING.length);
            int length = Math.min(size - filled, PADDING.length - from);
            System.arraycopy(PADDING, from, bytes, filled, length);
            filled += length;
        }
        ByteBuffer.wrap(bytes).putLong(number).putLong(dueNanos);
        return bytes;
    }

    static LoadBody of(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new LoadBody(buffer.getLong(), buffer.getLong());
    }
}
