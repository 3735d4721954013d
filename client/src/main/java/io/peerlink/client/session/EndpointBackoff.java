package io.peerlink.client.session;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Exponential backoff with jitter for each endpoint of a leader search.
 *
 * <p>An endpoint backs off when it is unreachable, closes the connection, times out or has no new information. The
 * delay doubles from 250 ms to 4 s. Without it, thousands of clients that lost their leader would overload the routers,
 * and their own CPUs, with connection attempts.
 *
 * <p>Session thread only. Keeps at most {@value #ADDRESSES_MAX} addresses.
 */
final class EndpointBackoff {
    private static final int ADDRESSES_MAX = 64;
    private static final long MIN_NANOS = 250_000_000;
    /** Caps the delay at 4 s (plus or minus 50%), so backing off adds no more than the outage itself lasted. */
    private static final int DOUBLINGS_MAX = 4;

    private final Map<String, Delay> delays = new LinkedHashMap<>();
    private final LongSupplier nanoTime;
    private final DoubleSupplier chance;

    private record Delay(int failures, long untilNanos) {}

    EndpointBackoff(LongSupplier nanoTime, DoubleSupplier chance) {
        this.nanoTime = nanoTime;
        this.chance = chance;
    }

    void clear() {
        delays.clear();
    }

    void add(String address) {
        if (delays.size() >= ADDRESSES_MAX && !delays.containsKey(address)) {
            return;
        }
        int before = failures(address);
        // Jitter keeps clients from retrying at the same time.
        long nanos = (long) ((MIN_NANOS << Math.min(before, DOUBLINGS_MAX)) * (0.5 + chance.getAsDouble()));
        delays.put(address, new Delay(before + 1, nanoTime.getAsLong() + nanos));
    }

    int failures(String address) {
        Delay delay = delays.get(address);
        return delay == null ? 0 : delay.failures();
    }

    boolean isOver(String address) {
        Delay delay = delays.get(address);
        return delay == null || nanoTime.getAsLong() - delay.untilNanos() >= 0;
    }
}
