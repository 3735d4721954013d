package io.peerlink.client.session;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Whom a search asks again only after a pause, which doubles each time: who cannot be reached, hangs up, does not answer, or had nothing
 * to say but what is known. Thousands of clients that lost their leader would otherwise keep the routers, and their own processors,
 * busy with connections until none gets through. Session thread only. Bound: {@value #ADDRESSES_MAX} addresses.
 */
final class EndpointBackoff {
    private static final int ADDRESSES_MAX = 64;
    private static final long MIN_NANOS = 250_000_000;
    /** To four seconds, give or take a half: found late by no more than the outage took. */
    private static final int DOUBLED_MAX = 4;

    private final Map<String, Pause> pauses = new LinkedHashMap<>();
    private final Platform platform;

    private record Pause(int times, long untilNanos) {}

    EndpointBackoff(Platform platform) {
        this.platform = platform;
    }

    void clear() {
        pauses.clear();
    }

    void add(String address) {
        if (pauses.size() >= ADDRESSES_MAX && !pauses.containsKey(address)) {
            return;
        }
        int before = pauses.getOrDefault(address, new Pause(0, 0)).times();
        // Spread, so that they do not all come back at once.
        long nanos = (long) ((MIN_NANOS << Math.min(before, DOUBLED_MAX))
                * (0.5 + platform.chance().getAsDouble()));
        pauses.put(address, new Pause(before + 1, platform.nanoTime().getAsLong() + nanos));
    }

    boolean isOver(String address) {
        Pause pause = pauses.get(address);
        return pause == null || platform.nanoTime().getAsLong() - pause.untilNanos() >= 0;
    }
}
