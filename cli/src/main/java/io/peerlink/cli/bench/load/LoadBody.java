package io.peerlink.cli.bench.load;

import java.nio.ByteBuffer;

/**
 * The header of a benchmark body: its number and its scheduled send time.
 *
 * @param number increases with each message of a sender
 * @param dueNanos a {@link System#nanoTime} value, which is comparable because sender and receiver share a process
 */
record LoadBody(long number, long dueNanos) {
    /** The minimum body size. */
    static final int BYTES = 2 * Long.BYTES;

    byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        ByteBuffer.wrap(bytes).putLong(number).putLong(dueNanos);
        return bytes;
    }

    static LoadBody of(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new LoadBody(buffer.getLong(), buffer.getLong());
    }
}
