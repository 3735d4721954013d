package io.peerlink.server.raft;

import java.util.concurrent.TimeUnit;

/**
 * The part of a request's latency that is spent on the network, and the pipelining that hides it.
 *
 * <p>Nearby routers send one small request at a time, because each request costs CPU time and finishes soon. Between distant routers, the
 * wait for the request in flight would add most of a round trip. They send a request at a fixed interval instead.
 */
public record NetworkDelay(long nanos) {
    public static final NetworkDelay NONE = new NetworkDelay(0);
    /** The most requests that pipelining adds to those in flight. */
    public static final int WINDOW_MAX = 32;

    /** A shorter interval costs more CPU time than it saves in waiting. */
    private static final long INTERVAL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);

    /** Returns how many more requests may be in flight, or 0 for nearby routers. It leaves as much time again for disks and threads. */
    public int window() {
        return nanos < INTERVAL_NANOS_MIN ? 0 : (int) (2 * nanos / intervalNanos());
    }

    /** Returns the shortest time between two pipelined requests. */
    public long intervalNanos() {
        return Math.max(INTERVAL_NANOS_MIN, 2 * nanos / WINDOW_MAX);
    }
}
