package io.peerlink.server.edge.grpc.http2;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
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
    /** From here on, those that are over are looked for whenever one begins. */
    private static final int CALLS_USUAL = 200;

    private static final int PREFIX_BYTES = 5;
    /** What a call takes until its first request is there: its headers, and gRPC's objects. */
    private static final int CALL_BYTES = 8 * 1024;
    /** What gRPC and Netty keep with each piece of a request, generously: what is thrown away takes its time to be collected. */
    private static final int PIECE_BYTES = 512;
    /** What is kept here for each buffer. */
    private static final int PART_BYTES = 64;

    private final LongSupplier nanoTime;
    private final IntUnaryOperator unreadBytes;
    private final Map<Integer, Call> calls = new HashMap<>();
    /** Those of which something is kept. */
    private final Set<Call> keeping = new HashSet<>();

    private @Nullable Call current;
    private int bufferBytes;
    private long buffer;
    private long held;

    /**
     * @param nanoTime as {@link System#nanoTime}
     * @param unreadBytes by a call's stream: how many bytes of its frames are there and were not asked for; negative: it is over, and
     *     nothing of it is left. Only HTTP/2 knows: a client need not say so, and what it says may come before the rest of a frame
     */
    InboundBufferTracker(LongSupplier nanoTime, IntUnaryOperator unreadBytes) {
        this.nanoTime = nanoTime;
        this.unreadBytes = unreadBytes;
    }

    /** What one buffer brought of a call. */
    private static final class Part {
        private final long buffer;
        private final long sinceNanos;
        private long bytes;
        /** Where it ends in the call's data. */
        private long end;

        private Part(long buffer, long sinceNanos, long bytes) {
            this.buffer = buffer;
            this.sinceNanos = sinceNanos;
            this.bytes = bytes;
        }
    }

    /** Places are counted in bytes of its data. */
    private static final class Call {
        private final int stream;
        private final ArrayDeque<Part> parts = new ArrayDeque<>();
        private boolean padded;
        private int prefixBytes;
        private long length;
        private long arrived;
        /** Up to the end of the last frame that is whole: flow control knows of no other. */
        private long framed;
        /** Up to the end of the last message that is whole. */
        private long whole;

        private Call(int stream) {
            this.stream = stream;
        }

        /** Up to where nothing is kept. */
        private long done(long unread) {
            return unread < 0 ? Long.MAX_VALUE : Math.min(framed - unread, whole);
        }
    }

    /** A buffer came, in which all is that is told until the next one. */
    void buffer(int capacity) {
        buffer++;
        bufferBytes = capacity;
    }

    /** Headers came: of a new call, or trailers of one that is known. */
    void headers(int stream) {
        if (calls.size() >= CALLS_USUAL) {
            calls.values().removeIf(call -> call.parts.isEmpty() && unreadBytes.applyAsInt(call.stream) < 0);
        }
        if (!calls.containsKey(stream)) {
            Call call = new Call(stream);
            calls.put(stream, call);
            // Headers are copied out of their buffer; kept until the first request is done.
            add(call, new Part(0, nanoTime.getAsLong(), CALL_BYTES)).end = 1;
        }
    }

    /** A frame of data begins; {@link #data} brings it. */
    void piece(int stream) {
        current = calls.get(stream);
        if (current != null) {
            Part part = part(current);
            part.bytes += PIECE_BYTES;
            held += PIECE_BYTES;
            part.end = current.arrived + 1;
        }
    }

    /** A frame of data that is padded: what such a call brings is not followed, so that it stays under way until it ends. */
    void padded(int stream, int bytes) {
        piece(stream);
        if (current != null) {
            current.padded = true;
            current.arrived += bytes;
            current = null;
        }
    }

    /**
     * So many bytes of that frame.
     *
     * @param last whether it ends with them
     */
    void data(ByteBuf bytes, int at, int count, boolean last) {
        Call call = current;
        if (call == null) {
            return;
        }
        if (!call.padded) {
            follow(call, bytes, at, at + count);
        }
        call.arrived += count;
        part(call).end = call.arrived;
        if (last) {
            call.framed = call.arrived;
        }
    }

    private static void follow(Call call, ByteBuf bytes, int at, int end) {
        int next = at;
        while (next < end) {
            if (call.prefixBytes < PREFIX_BYTES) {
                int one = bytes.getByte(next++) & 0xff;
                // The first is the flag.
                call.length = call.prefixBytes++ == 0 ? 0 : call.length << Byte.SIZE | one;
            } else {
                int taken = (int) Math.min(call.length, end - next);
                next += taken;
                call.length -= taken;
            }
            if (call.prefixBytes == PREFIX_BYTES && call.length == 0) {
                call.prefixBytes = 0;
                call.whole = call.arrived + next - at;
            }
        }
    }

    /** The call's part of this buffer, which is kept as a whole for it. */
    private Part part(Call call) {
        Part last = call.parts.peekLast();
        return last != null && last.buffer == buffer
                ? last
                : add(call, new Part(buffer, nanoTime.getAsLong(), bufferBytes + PART_BYTES));
    }

    private Part add(Call call, Part part) {
        call.parts.add(part);
        keeping.add(call);
        held += part.bytes;
        return part;
    }

    /** Forgets what has been read since, as whole requests. */
    void settle() {
        for (Iterator<Call> each = keeping.iterator(); each.hasNext(); ) {
            Call call = each.next();
            int unread = unreadBytes.applyAsInt(call.stream);
            long done = call.done(unread);
            Part first = call.parts.peek();
            while (first != null && first.end <= done) {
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

    /** Calls that are followed. */
    int calls() {
        return calls.size();
    }

    /** What is kept, in bytes, as of {@link #settle}. */
    long held() {
        return held;
    }

    /** Since when the oldest of it is kept; 0 if there is none. */
    long sinceNanos() {
        long now = nanoTime.getAsLong();
        long age = -1;
        for (Call call : keeping) {
            age = Math.max(age, now - call.parts.element().sinceNanos);
        }
        return age < 0 ? 0 : now - age;
    }
}
