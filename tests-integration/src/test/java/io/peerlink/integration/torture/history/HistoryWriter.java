package io.peerlink.integration.torture.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Appends events to one process's memory-mapped file. An appended record is in the page cache, so it survives SIGKILL without a flush. The
 * header is written last, so a partial record is ignored. Timestamps increase within a file, because they are taken under the append lock.
 * Thread-safe.
 */
public final class HistoryWriter implements AutoCloseable {
    private static final int WINDOW_BYTES = 65_536 * Event.BYTES;

    private final FileChannel channel;
    private MappedByteBuffer window;
    private long windowStart;
    private int position;

    /** Creates the file, which must not exist. */
    public HistoryWriter(Path file) {
        try {
            channel = FileChannel.open(
                    file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
            window = channel.map(FileChannel.MapMode.READ_WRITE, 0, WINDOW_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the history " + file, e);
        }
    }

    /** Appends the event with the current time, and returns that time. */
    public long append(Event event) {
        return append(event, true);
    }

    /** Appends the event with its own time, for synthetic histories. */
    public void appendAsIs(Event event) {
        append(event, false);
    }

    private synchronized long append(Event event, boolean now) {
        if (position == WINDOW_BYTES) {
            nextWindow();
        }
        long nanos = now ? System.nanoTime() : event.nanos();
        Event timed = now ? event.at(nanos) : event;
        timed.writeBody(window, position);
        VarHandle.releaseFence();
        timed.writeHeader(window, position);
        position += Event.BYTES;
        return nanos;
    }

    private void nextWindow() {
        windowStart += WINDOW_BYTES;
        position = 0;
        try {
            window = channel.map(FileChannel.MapMode.READ_WRITE, windowStart, WINDOW_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException("the history cannot grow", e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
