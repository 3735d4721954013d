package io.peerlink.cli.exec;

import java.io.OutputStream;
import java.util.Arrays;

/** Keeps the last bytes that are written to it. Thread-safe. */
final class OutputTail extends OutputStream {
    private final int bytesMax;
    private byte[] kept = new byte[0];
    private boolean truncated;

    OutputTail(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        int added = Math.min(length, bytesMax);
        int old = Math.min(kept.length, bytesMax - added);
        truncated |= old + added < kept.length + length;
        byte[] next = Arrays.copyOfRange(kept, kept.length - old, kept.length + added);
        System.arraycopy(bytes, offset + length - added, next, old, added);
        kept = next;
    }

    synchronized byte[] bytes() {
        return kept.clone();
    }

    synchronized boolean isTruncated() {
        return truncated;
    }
}
