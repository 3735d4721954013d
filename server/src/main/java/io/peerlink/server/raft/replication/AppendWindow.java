package io.peerlink.server.raft.replication;

import io.peerlink.statemachine.MemoryBudget;
import java.time.Duration;
import java.util.ArrayDeque;

/**
 * Fits the appends for one follower to the bandwidth of its link. Thread-safe.
 *
 * <p>Ratis sends requests of 4 MB, and sends them again if a reply takes more than 3 s. Its appender also blocks while the link is full,
 * and then sends no heartbeats. This window admits only as many bytes as the link has been seen to carry between two heartbeats. It
 * remembers a request until its reply arrives, or until the slowest supported link would have carried it.
 *
 * <p>Ratis finds the end of a diverged log one rejection at a time, and would fill the link behind each attempt. So after a rejection or
 * a reset, the window admits one small request at a time until the follower accepts one.
 */
// Ratis workaround: narrow-link
final class AppendWindow {
    /** gRPC accepts this many bytes without blocking. */
    private static final long BYTES_MIN = 32 << 10;

    private static final long BYTES_MAX = MemoryBudget.shrink(16 << 20);

    /** A request can exceed the window, because it blocks the appender only if another one is in front of it. */
    private static final int WINDOWS_PER_REQUEST = 4;

    private static final long SLOWEST_BYTES_PER_SECOND = 32 << 10;
    private static final long PATIENCE_NANOS_MIN = Duration.ofSeconds(3).toNanos();
    private static final long PATIENCE_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private final long targetNanos;
    private final ArrayDeque<Request> inFlight = new ArrayDeque<>();
    private long bytesInFlight;
    private long windowBytes = BYTES_MIN;

    /** When the oldest request in flight became the oldest. */
    private long progressNanos;

    /** True while the leader does not know where the follower's log ends. */
    private boolean probing;

    /** @param backlogBytes the bytes in flight when the request was sent, including its own */
    private record Request(long callId, long bytes, long backlogBytes, long sentNanos) {}

    /** @param target the time in which the link should carry the whole window */
    AppendWindow(Duration target) {
        this.targetNanos = target.toNanos();
    }

    /** Returns true if another request with entries may be sent. */
    synchronized boolean isOpen(long nowNanos) {
        Request oldest = inFlight.peek();
        return oldest == null
                || (!probing && bytesInFlight < windowBytes && nowNanos - oldest.sentNanos() < targetNanos);
    }

    synchronized boolean isEmpty() {
        return inFlight.isEmpty();
    }

    /** Returns the size limit of the next request. A request always holds at least one entry. */
    synchronized long requestBytesMax() {
        return WINDOWS_PER_REQUEST * (probing ? BYTES_MIN : windowBytes);
    }

    synchronized void sent(long callId, long bytes, long nowNanos) {
        if (inFlight.isEmpty()) {
            progressNanos = nowNanos;
        }
        bytesInFlight += bytes;
        inFlight.add(new Request(callId, bytes, bytesInFlight, nowNanos));
    }

    /** Records the reply to a request with entries. Replies arrive in order, so it also settles all earlier requests. */
    synchronized void answered(long callId, long nowNanos) {
        while (!inFlight.isEmpty() && inFlight.element().callId() <= callId) {
            Request request = inFlight.remove();
            bytesInFlight -= request.bytes();
            progressNanos = nowNanos;
            resize(request.backlogBytes(), nowNanos - request.sentNanos());
        }
    }

    /** A slow reply shrinks the window. A quick one can double it, but only if the window was in use. */
    private void resize(long bytes, long nanos) {
        long carried = (long) ((double) bytes * targetNanos / Math.max(nanos, targetNanos / 2));
        long wanted = nanos > targetNanos ? carried : Math.max(windowBytes, carried);
        windowBytes = Math.clamp(wanted, BYTES_MIN, BYTES_MAX);
    }

    /** Records that the follower rejected a request. */
    synchronized void rejected() {
        probing = true;
    }

    /** Records that the follower accepted the entries that it last {@link #answered}. */
    synchronized void accepted() {
        if (inFlight.isEmpty()) {
            probing = false;
        }
    }

    /** Returns true if the oldest request should have been answered even on the slowest link. */
    synchronized boolean isStalled(long nowNanos) {
        Request oldest = inFlight.peek();
        if (oldest == null) {
            return false;
        }
        long transferNanos = Duration.ofSeconds(oldest.bytes()).toNanos() / SLOWEST_BYTES_PER_SECOND;
        return nowNanos - progressNanos > Math.min(PATIENCE_NANOS_MAX, PATIENCE_NANOS_MIN + transferNanos);
    }

    /** Forgets the requests in flight and the measured bandwidth. */
    synchronized void reset() {
        inFlight.clear();
        bytesInFlight = 0;
        windowBytes = BYTES_MIN;
        probing = true;
    }
}
