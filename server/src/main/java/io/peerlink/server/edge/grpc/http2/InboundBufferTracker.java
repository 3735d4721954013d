package io.peerlink.server.edge.grpc.http2;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the memory that one connection's partly received and unread requests hold.
 *
 * <p>Follows gRPC's framing (a flag, a four-byte length, the message) in each call's data, and asks HTTP/2 flow control
 * how much is unread. It counts retained memory, not payload, because a few bytes pin the whole buffer in which they
 * arrived. Runs on the connection's event loop.
 */
final class InboundBufferTracker {
    /** With this many tracked calls, each new call triggers a sweep for ended ones. */
    private static final int SWEEP_THRESHOLD = 200;

    private static final int PREFIX_BYTES = 5;
    /** The memory of a call until its first request arrives: its headers and gRPC's objects. */
    private static final int CALL_BYTES = 8 * 1024;
    /** The overhead of gRPC and Netty per DATA frame. The estimate is generous, because garbage is not collected immediately. */
    private static final int DATA_FRAME_BYTES = 512;
    /** This class's own overhead per buffer. */
    private static final int PART_BYTES = 64;

    private final LongSupplier nanoTime;
    private final IntUnaryOperator unreadBytes;
    private final Map<Integer, Call> calls = new HashMap<>();
    /** The calls that currently hold memory. */
    private final Set<Call> holding = new HashSet<>();

    private @Nullable Call current;
    private int bufferBytes;
    private long buffer;
    private long held;

    /**
     * @param nanoTime like {@link System#nanoTime}
     * @param unreadBytes returns the received but unconsumed bytes of a stream, or a negative value if the stream has ended and holds
     *     nothing. Only the HTTP/2 layer knows this: a client need not signal the end, and its signal may precede the rest of a frame.
     */
    InboundBufferTracker(LongSupplier nanoTime, IntUnaryOperator unreadBytes) {
        this.nanoTime = nanoTime;
        this.unreadBytes = unreadBytes;
    }

    /** The data of one call in one network buffer. */
    private static final class Part {
        private final long buffer;
        private final long sinceNanos;
        private long bytes;
        /** The offset in the call's data at which this part ends. */
        private long end;

        private Part(long buffer, long sinceNanos, long bytes) {
            this.buffer = buffer;
            this.sinceNanos = sinceNanos;
            this.bytes = bytes;
        }
    }

    /** The framing state of one call. Offsets count bytes of the call's data. */
    private static final class Call {
        private final int stream;
        private final ArrayDeque<Part> parts = new ArrayDeque<>();
        private boolean padded;
        private int prefixBytes;
        private long length;
        private long arrived;
        /** The offset after the last complete frame. Flow control counts only complete frames. */
        private long framesEnd;
        /** The offset after the last complete message. */
        private long messagesEnd;

        private Call(int stream) {
            this.stream = stream;
        }

        /** Returns the offset up to which gRPC has released the data. */
        private long releasedUpTo(long unread) {
            return unread < 0 ? Long.MAX_VALUE : Math.min(framesEnd - unread, messagesEnd);
        }
    }

    /** Starts a new network buffer. The frames reported until the next call belong to it. */
    void buffer(int capacity) {
        buffer++;
        bufferBytes = capacity;
    }

    /** Records a HEADERS frame, which starts a new call or carries the trailers of a known one. */
    void headers(int stream) {
        if (calls.size() >= SWEEP_THRESHOLD) {
            calls.values().removeIf(call -> call.parts.isEmpty() && unreadBytes.applyAsInt(call.stream) < 0);
        }
        if (!calls.containsKey(stream)) {
            Call call = new Call(stream);
            calls.put(stream, call);
            // Headers are copied out of their buffer, and are charged until the first request has been read.
            add(call, new Part(0, nanoTime.getAsLong(), CALL_BYTES)).end = 1;
        }
    }

    /** Records the start of a DATA frame. {@link #data} reports its payload. */
    void dataFrame(int stream) {
        current = calls.get(stream);
        if (current != null) {
            Part part = part(current);
            part.bytes += DATA_FRAME_BYTES;
            held += DATA_FRAME_BYTES;
            part.end = current.arrived + 1;
        }
    }

    /** Records a padded DATA frame. The call's messages are no longer parsed, so its memory is charged until it ends. */
    void padded(int stream, int bytes) {
        dataFrame(stream);
        if (current != null) {
            current.padded = true;
            current.arrived += bytes;
            current = null;
        }
    }

    /**
     * Records payload bytes of the current DATA frame.
     *
     * @param last whether these bytes end the frame
     */
    void data(ByteBuf bytes, int at, int count, boolean last) {
        Call call = current;
        if (call == null) {
            return;
        }
        if (!call.padded) {
            parseMessages(call, bytes, at, at + count);
        }
        call.arrived += count;
        part(call).end = call.arrived;
        if (last) {
            call.framesEnd = call.arrived;
        }
    }

    private static void parseMessages(Call call, ByteBuf bytes, int at, int end) {
        int next = at;
        while (next < end) {
            if (call.prefixBytes < PREFIX_BYTES) {
                int one = bytes.getByte(next++) & 0xff;
                // The first byte is the compression flag.
                call.length = call.prefixBytes++ == 0 ? 0 : call.length << Byte.SIZE | one;
            } else {
                int taken = (int) Math.min(call.length, end - next);
                next += taken;
                call.length -= taken;
            }
            if (call.prefixBytes == PREFIX_BYTES && call.length == 0) {
                call.prefixBytes = 0;
                call.messagesEnd = call.arrived + next - at;
            }
        }
    }

    /** Returns the call's part of the current buffer. The call is charged for the whole buffer, which it pins. */
    private Part part(Call call) {
        Part last = call.parts.peekLast();
        return last != null && last.buffer == buffer
                ? last
                : add(call, new Part(buffer, nanoTime.getAsLong(), bufferBytes + PART_BYTES));
    }

    private Part add(Call call, Part part) {
        call.parts.add(part);
        holding.add(call);
        held += part.bytes;
        return part;
    }

    /** Releases the parts whose requests gRPC has read completely. */
    void settle() {
        for (Iterator<Call> each = holding.iterator(); each.hasNext(); ) {
            Call call = each.next();
            int unread = unreadBytes.applyAsInt(call.stream);
            long releasedUpTo = call.releasedUpTo(unread);
            Part first = call.parts.peek();
            while (first != null && first.end <= releasedUpTo) {
                held -= first.bytes;
                call.parts.remove();
                first = call.parts.peek();
            }
            if (first == null) {
                each.remove();
            }
            if (unread < 0) {
                calls.remove(call.stream);
                current = call == current ? null : current;
            }
        }
    }

    /** Returns the number of tracked calls. */
    int calls() {
        return calls.size();
    }

    /** Returns the retained bytes as of the last {@link #settle}. */
    long held() {
        return held;
    }

    /** Returns the arrival time of the oldest retained part, or 0 if there is none. */
    long sinceNanos() {
        long now = nanoTime.getAsLong();
        long age = -1;
        for (Call call : holding) {
            age = Math.max(age, now - call.parts.element().sinceNanos);
        }
        return age < 0 ? 0 : now - age;
    }
}
